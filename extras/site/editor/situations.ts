/**
 * The commands that run in the simulated cluster on a step's page. A step uses the commands of its demo if it has any.
 * Otherwise, it uses its lab's commands below, which exercise every step of the lab that the simulation can show.
 */
import type { Lab, Step } from '#course/catalog.ts'
import type { DemoScript, DemoSource } from '#course/runner/demos/find-demo.ts'

const DEPLOY = ['kubectl create deployment web --image=web --replicas=2', 'kubectl rollout status deployment/web']

const OF_LAB: Readonly<Record<number, DemoScript>> = {
  1: {
    about: 'Each member of etcd is killed once, and comes back. No pod is lost.',
    setUp: '',
    commands: [
      'kubectl run first --image=web',
      'for n in 1 2 3; do npm run cluster -- kill etcd-$n; sleep 5; done',
      'kubectl run second --image=web',
      'kubectl get pods',
    ],
  },
  2: {
    about: 'A Deployment is created, exposed, changed and scaled. Each request passes through the API server.',
    setUp: 'kubectl create quota pods --hard=pods=10',
    commands: [
      ...DEPLOY,
      'kubectl expose deployment web --port=80',
      `kubectl patch deployment web -p '{"spec": {"minReadySeconds": 1}}'`,
      'kubectl scale deployment web --replicas=1',
      'kubectl apply --server-side -f kit/examples/daemon-set.yaml',
      'kubectl get pods',
    ],
  },
  3: {
    about: 'The pod fast waits for a node with the label disk=ssd. Later, the pod urgent needs its place.',
    setUp: `kubectl run fast --image=web --overrides='{"spec": {"nodeSelector": {"disk": "ssd"},
      "containers": [{"name": "fast", "image": "web", "resources": {"requests": {"cpu": "3"}}}]}}'`,
    commands: [
      ...DEPLOY,
      'kubectl get pods',
      'kubectl label node node-2 disk=ssd',
      'kubectl get pods',
      `kubectl run urgent --image=web --overrides='{"spec": {"nodeSelector": {"disk": "ssd"},
        "priorityClassName": "system-cluster-critical",
        "containers": [{"name": "urgent", "image": "web", "resources": {"requests": {"cpu": "3"}}}]}}'`,
      'kubectl wait --for=condition=Ready pod/urgent',
      'kubectl get pods',
    ],
  },
  4: {
    about: 'Several workloads start. Then the controller manager is killed, and a taint drives the pods off node-1.',
    setUp: '',
    commands: [
      ...DEPLOY,
      'kubectl set image deployment web web=web:2',
      'kubectl apply -f kit/examples/stateful-set.yaml',
      'kubectl apply -f kit/examples/cron-job.yaml',
      'kubectl create job once --image=web -- sleep 1',
      'npm run cluster -- kill kube-controller-manager',
      'kubectl taint node node-1 repair=now:NoExecute',
      'sleep 20',
      'kubectl get pods',
    ],
  },
  5: {
    about: 'The pod slow has a readiness probe, crash ends again and again, and the image of typo does not exist.',
    setUp: `kubectl run slow --image=web --overrides='{"spec": {"containers": [{"name": "slow", "image": "web",
      "readinessProbe": {"httpGet": {"port": 80}, "initialDelaySeconds": 8, "periodSeconds": 2}}]}}'`,
    commands: [
      "kubectl run crash --image=web -- sh -c 'exit 1'",
      'kubectl run typo --image=nosuch',
      'kubectl get pods',
      'sleep 15',
      'kubectl get pods',
    ],
  },
  6: {
    about: 'A client reaches the Service hello, which then gets a node port. At last, a policy forbids all traffic.',
    setUp: `kubectl apply -f kit/examples/hello.yaml
      kubectl rollout status deployment/hello
      kubectl wait --for=condition=Ready pod/client`,
    commands: [
      'kubectl exec client -- wget -qO- http://hello',
      `kubectl patch service hello -p '{"spec": {"type": "NodePort", "externalTrafficPolicy": "Local"}}'`,
      'kubectl apply -f kit/examples/deny-all.yaml',
      'kubectl exec client -- wget -T 2 -qO- http://hello',
    ],
  },
}

const OF_SMALL_CLUSTER: DemoScript = {
  about: 'All pods are deleted, and the small cluster replaces them.',
  setUp: '',
  commands: [
    'kubectl apply -f kit/examples/small/web.yaml',
    'kubectl delete pods --all',
    'sleep 5',
    'kubectl get pods',
  ],
}

/** Undefined for a teacher's own lab. */
export function situationOf(lab: Lab, step: Step, demo: DemoSource | undefined): DemoScript | undefined {
  if (step.small) return OF_SMALL_CLUSTER
  return demo && 'script' in demo ? demo.script : (demo?.situation ?? OF_LAB[lab.number])
}
