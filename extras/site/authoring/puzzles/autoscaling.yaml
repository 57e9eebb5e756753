title: Why does the autoscaler come too late?
story: >-
  An **autoscaler** adds copies of the shop, called **pods**, when their CPUs get busy, and removes them later. A pod
  can use at most one CPU, and then answers 20 requests a second. A new pod needs 30 seconds to start.
hint: >-
  A full pod uses 1000m. What percentage of its CPU request is that? And at noon, no new pod can start in time, so how
  many must already be there?
found: >-
  A **HorizontalPodAutoscaler** measures usage as a share of the **CPU request**, and reacts only after the load has
  come. A low target leaves time during a slow rise, but in a sudden rush, only pods that already run can help.
  **minReplicas** keeps them there.
switches:
  request: The CPU that is reserved for a pod. 1000m is one CPU.
  minimum: The autoscaler keeps at least this many pods, and at most eight.
  target: It adds pods if they use more than this percentage of their CPU request.
