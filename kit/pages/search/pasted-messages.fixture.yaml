# Error messages from public reports, each with the address of its report. Some are cut to their last clauses.
# `answers` is model-labelled: it lists the sections of the book that explain the message.

# The search and the index were tuned on these.
tuned:
  - message: 'Warning FailedScheduling 0/3 nodes are available: 1 Insufficient cpu, 2 node(s) had taint {key: value}, that the pod didn''t tolerate.'
    source: https://devopscert202.github.io/k8sforbeginners/k8s/html/ts-pod-failures.html
    answers: [read-3.7.html#when-no-node-fits]
  - message: 'Warning Failed 30s kubelet Failed to pull image "registry.example.com/worker:1.4.2": manifest unknown: manifest unknown'
    source: https://themissingmanual.dev/guides/kubectl-day-to-day/3
    answers: [read-5.4.html#when-an-image-cannot-be-pulled]
  - message: 'Error from server (AlreadyExists): error when creating "kubedemo-deployment.yaml": deployments.extensions "myvertx" already exists'
    source: https://github.com/burrsutter/kube4docker/issues/2
    answers: [read-2.3.html#two-writers-one-object]
  - message: 'error: unable to recognize "deployments/auth.yaml": no matches for kind "Deployment" in version "extensions/v1beta1"'
    source: https://github.com/googlecodelabs/orchestrate-with-kubernetes/issues/17
    answers: [read-kubectl.html#which-path-api-versions-and-namespaces]
  - message: 'E0108 22:16:18.203208       1 factory.go:660] Error scheduling default/mini-kafka-0: pod has unbound immediate PersistentVolumeClaims; retrying'
    source: https://github.com/kubernetes/minikube/issues/6246
    answers: [read-storage.html#claims-volumes-and-classes]
  - message: 'Error from server (BadRequest): container "app" in pod "app-pod" is waiting to start: image can''t be pulled'
    source: https://github.com/aws-samples/aws-workshop-for-kubernetes/issues/114
    answers: [read-5.4.html#when-an-image-cannot-be-pulled]
  - message: Couldn't find key options in Secret jenkins/jenkins
    source: https://github.com/GoogleCloudPlatform/continuous-deployment-on-kubernetes/issues/89
    answers: [read-settings.html#variables-volumes-and-subpath]
  - message: 'Failed to pull image "headscale-api-key": Error response from daemon: pull access denied for headscale-api-key, repository does not exist or may require ''docker login'': denied: requested access to the resource is denied'
    source: https://github.com/infradohq/headscale-operator/issues/123
    answers: [read-containers.html#images-layers-and-tags]
  - message: 'Error from server (Forbidden): pods "project-2c92ccd4-05d9-45bc-90af-35e49baab538" is forbidden: User "system:serviceaccount:default:cocalc-kubernetes-server" cannot get resource "pods" in API group ""'
    source: https://github.com/sagemathinc/cocalc-kubernetes/issues/3
    answers: [read-kubectl.html#forbidden-roles-and-rolebindings]
  - message: 'Error from server (NotFound): pods "cpu-test" not found'
    source: https://github.com/kata-containers/kata-containers/issues/12269
    answers: [read-kubectl.html#other-messages-from-the-same-places]

# These were collected and labelled after that tuning. At first, the search found 7 of these 10.
# The three that it missed have since got entries in the index.
later:
  - message: Warning BackOff 21s (x50 over 10m) kubelet, 10.x.x.x Back-off restarting failed container
    source: https://github.com/goharbor/harbor/issues/14993
    answers: [read-5.4.html#54-crashloopbackoff-and-restart-delay]
  - message: 'Warning  Unhealthy  12m (x100 over 1h)  kubelet, dk03  Liveness probe failed: Get https://192.168.3.82:8443/: dial tcp 192.168.3.82:8443: connect: connection refused'
    source: https://github.com/kubernetes-retired/dashboard/issues/3254
    answers: [read-probes.html#why-does-my-health-check-take-the-shop-down]
  - message: 'Pod pulsar-cluster-pulsar-proxy-0: Startup probe failed: Get "http://10.128.3.91:8080/status.html": dial tcp 10.128.3.91:8080: connect: connection refused'
    source: https://github.com/apecloud/kubeblocks/issues/6949
    answers: [read-probes.html#startup-slow-is-not-the-same-as-hung, read-probes.html#why-does-my-health-check-take-the-shop-down]
  - message: 'Error updating node status, will retry: Operation cannot be fulfilled on nodes "10.xx.x.xx": the object has been modified; please apply your changes to the latest version and try again'
    source: https://github.com/kubernetes/website/issues/12175
    answers: [read-2.3.html#the-object-has-been-modified]
  - message: 'Error: UPGRADE FAILED: cannot patch "polaris-webhook" with kind Deployment: admission webhook "polaris.fairwinds.com" denied the request: invalid JSON Document'
    source: https://github.com/FairwindsOps/polaris/issues/880
    answers: [read-2.18.html#the-idea]
  - message: 'E0827 01:00:11.664330       1 leaderelection.go:258] Failed to update lock: etcdserver: request timed out'
    source: https://github.com/rancher/rancher/issues/15012
    answers: [read-1.3.html#slow-disks-and-timeouts]
  - message: 'E0305 17:59:08.724323       6 reflector.go:307] github.com/rancher/norman/controller/generic_controller.go:229: Failed to watch *v1.Event: Get https://64.225.53.13:6443/api/v1/watch/events?allowWatchBookmarks=true&resourceVersion=8642&timeout=30m0s&timeoutSeconds=560: dial tcp 64.225.61.163:6443: connect: connection refused'
    source: https://github.com/rancher/rancher/issues/25841
    answers: [read-kubectl.html#other-messages-from-the-same-places]
  - message: 'Warning FailedScheduling 3m (x106 over 33m) default-scheduler 0/4 nodes are available: 1 node(s) had no available volume zone, 2 Insufficient cpu, 3 Insufficient memory.'
    source: https://github.com/imroc/learning-kubernetes/issues/74
    answers: [read-3.7.html#when-no-node-fits]
  - message: 'The node was low on resource: memory. Container proprietary-crawler was using 9402820Ki, which exceeds its request of 7G.'
    source: https://github.com/derailed/k9s/issues/174
    answers: [read-limits.html#oomkilled-beside-evicted]
  - message: lls-lon-testing01   NotReady   node          6d        v1.8.0+coreos.0
    source: https://github.com/kubernetes/kubernetes/issues/55713
    answers: [read-4.6.html#from-notready-to-a-new-pod]
