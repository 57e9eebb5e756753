title: Why does an upgrade hang, or close the shop?
story: >-
  Before a machine, or **node**, is upgraded, it is **drained**: its pods are stopped (**evicted**), and new ones start
  elsewhere, which takes 40 seconds. One pod can serve all customers. When the shop was installed, only node-1 had room.
  If a node dies, you may lose some requests.
hint: >-
  The budget must let one pod go, but not all. A node that dies does not ask the budget, so where must the other pod be?
found: >-
  A **PodDisruptionBudget** makes a **drain** wait for replacements, and blocks it for ever if no pod may go. It cannot
  help when a node dies. For that, a **topology spread constraint** keeps the pods on different nodes.
switches:
  replicas: How many pods run the shop.
  spreading: If it is required, a pod waits for another node instead of joining a crowded one.
  budget: An eviction is refused if it would leave too few working pods.
