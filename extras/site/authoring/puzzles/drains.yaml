title: Why does an upgrade hang, or close the shop?
story: >-
  Before a machine, or **node**, is upgraded, it is **drained**: its pods are stopped (**evicted**), and new ones start
  elsewhere, which takes 40 seconds. One pod can serve all customers. At first, node-1 was by far the emptiest node.
  If a node dies, you may lose some requests.
hint: >-
  The budget must let one pod go, but not all. No budget helps when a node dies, so where must the other pod be?
found: >-
  A **PodDisruptionBudget** makes a **drain** wait for replacements, and blocks it forever if no pod may go. It cannot
  help when a node dies. For that, a **topology spread constraint** spreads the pods. Usually, choose `preferred`,
  because `required` can block a drain.
switches:
  replicas: How many pods run the shop.
  spreading: Whether pods should, or must, run on different nodes.
  budget: An eviction is refused if it would leave too few working pods.
