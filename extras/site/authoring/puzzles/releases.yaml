title: Why does a release lose requests?
story: >-
  A **Deployment** replaces the shop's three copies, or **pods**, with a new version. A pod gets customers once it
  counts as **ready**. The program needs eight seconds to start.
hint: >-
  Requests get lost both when a pod starts and when it stops. Repair that first. Then think about a crash after 25
  seconds, and about when the first old pod may go.
found: >-
  This is a **rolling update**. A **readiness probe** protects a pod's start, and a **preStop hook** its end.
  **minReadySeconds** stops a bad version at its first pod. Keep the default strategy, which adds a pod first.
switches:
  minReadySeconds: How long a new pod must stay ready before the release goes on.
  strategy: Add a pod first (the default), remove one first, or stop them all.
  readiness: Without this check, a pod is ready as soon as it runs.
  preStop: An old pod keeps answering while the network learns that it is leaving.
