title: Why does a health check take the shop down?
story: >-
  A web shop runs in three copies, called **pods**. The **kubelet**, Kubernetes' agent on each machine, can check a pod
  by requesting a page every five seconds. `/alive` simply answers "ok". `/health` also asks the database. Customers
  need the database only at checkout.
hint: >-
  All pods share the database, so a check of `/health` fails in all of them at once. And a pod that starts slowly looks
  just like one that hangs.
found: >-
  A check should test only the pod itself, because neither a restart nor another pod can replace the database.
  Kubernetes calls these checks **probes**: **readiness** steers customers, **liveness** restarts, and **startup**
  protects a slow start.
switches:
  readiness: While this check fails, the pod is not ready, and gets no customers.
  liveness: If this check fails six times in a row, the container is restarted.
  startup: The other two checks wait until this one has succeeded.
