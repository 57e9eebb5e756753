title: Why does a release lose requests?
story: >-
  A **Deployment** replaces the shop's three copies, or **pods**, with a new version. A pod gets customers once it
  counts as **ready**. The program needs eight seconds to start.
hint: >-
  Requests get lost both when a pod starts and when it stops. Repair that first. Then think about a crash after 25
  seconds, and about where a fourth pod would run.
found: >-
  This is a **rolling update**. A **readiness probe** protects a pod's start, and a **preStop hook** its end.
  **minReadySeconds** stops a bad version at its first pod, and **maxUnavailable** makes room on a full cluster.
switches:
  minReadySeconds: How long a new pod must stay ready before the release goes on.
  strategy: Add a new pod first, remove an old one first, or stop all old ones.
  readiness: Without this check, a pod is ready as soon as it runs.
  preStop: An old pod keeps answering while the network learns that it is leaving.
