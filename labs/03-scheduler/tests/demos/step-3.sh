# web needs 2 CPUs and the host port 80. On node-1, the pod proxy has this port. On node-2, batch requests 3 of 4 CPUs.

kubectl run proxy --image=web --overrides='{"spec": {"nodeName": "node-1", "containers": [{"name": "proxy",
  "image": "web", "ports": [{"containerPort": 80, "hostPort": 80}]}]}}'
kubectl run batch --image=web --overrides='{"spec": {"nodeName": "node-2", "containers": [{"name": "batch",
  "image": "web", "resources": {"requests": {"cpu": "3"}}}]}}'
sleep 2
kubectl run web --image=web --overrides='{"spec": {"containers": [{"name": "web", "image": "web",
  "resources": {"requests": {"cpu": "2"}}, "ports": [{"containerPort": 80, "hostPort": 80}]}]}}'
sleep 2

kubectl get pod web -o jsonpath='{.status.conditions[0].message}'
kubectl --context=brain-and-muscle-default delete pod batch
kubectl get pods -o custom-columns=POD:.metadata.name,NODE:.spec.nodeName
