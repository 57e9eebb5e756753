title: Why are invoices sent twice, or never?
story: >-
  Every three minutes, a **CronJob** creates a **Job**, which runs a program in a pod until it succeeds. Ours reads the
  list of unsent invoices, sends each one, and then marks it as sent. If its pod is told to stop (**evicted**), it keeps
  working until it is killed.
hint: >-
  Two pods that run at the same time send the same invoices. Two of the switches can prevent that. The other two decide
  whether Kubernetes gives up.
found: >-
  These settings of a **CronJob** keep its runs apart, and let them finish. But one invoice still goes out twice,
  because a pod can die between sending and marking. So a Job's program must be **idempotent**: safe to repeat.
switches:
  concurrency: "If the last Job still runs: start another, wait, or stop the old one."
  deadline: A run that is later than this many seconds is skipped.
  retries: How many times a failed pod is replaced.
  replacement: Replace a pod as soon as it is told to stop, or only when it has ended.
