/** What the guides promise that their commands print. It must hold on a real cluster, and in the terminal of a page. */
import type { Promised } from './second-terminal.ts'

/** By step and section: `{ '5.4 Predict': { 'kubectl get pod': /CrashLoop/ } }`. */
export type Outputs = Readonly<Record<string, Promised['shows']>>

/** Output that has exactly so many lines with each of these patterns. */
export function rows(...counts: readonly (readonly [count: number, row: RegExp])[]): RegExp {
  const atLeast = (count: number, { source }: RegExp) => `(?:[\\s\\S]*?(?:${source}).*\\n){${count}}`
  const exactly = counts.map(([count, row]) => `(?=${atLeast(count, row)})(?!${atLeast(count + 1, row)})`)
  return new RegExp(`^${exactly.join('')}`)
}

/** A scenario checks itself. When it fails, it says so before it names the page. */
const played = /This ran the solution\.\n\nOpen this page/

/** By the number of the lab. */
export const PROMISED_OUTPUTS = {
  1: {
    '1.1 Predict': { 'npm run trace': played },
    '1.2 Predict': { 'npm run trace': played },
    '1.3 Predict': { 'npm run trace': played },
    '1.4 Predict': { 'npx tsx': /ok: true, payloads: \[ <Buffer 6f 6e 65> \]/ },
    '1.5 Experiment': {
      'kubectl get deployments': /No resources found/,
      'kubectl get configmaps': /^(?!.*order-2).*order-1/s,
    },
    '1.6 Predict': { 'etcdctl get': /"revision":6,.*"create_revision":6,"mod_revision":6,"version":1,/ },
    '1.7 Predict': { printf: /duplicate key given in txn request/ },
    '1.8 Predict': { 'etcdctl watch': /^PUT\nz\n1\n$/ },
    '1.9 Predict': { 'npm run trace': played },
    '1.9 Without a quorum': {
      'kubectl get configmap': /timed out|timeout|deadline exceeded/i,
      'kubectl get --raw': /"kind":"ConfigMap"/,
    },
    '1.9 More': {
      'etcdctl get': /^hello\nworld\n$/,
      'etcdctl endpoint status': /\| +true \|/,
      'etcdctl watch': /^PUT\nhello\nworld\n$/,
    },
    '1-experiment': { 'kubectl get deployment': /shop +3\/3/, sort: /was killed.*is leader in term/s },
    '1.10 Check your work': { 'etcdctl get lock': /^$/ },
    '1.11 Predict': { 'npm run trace': played },
    '1.12 Predict': { 'npm run trace': played },
    '1.12 Check your work': { 'LAB_MINE=1 npx vitest': /Test Files +1 passed \(1\)(?!.*Errors)/s },
    '1.13 Predict': { 'etcdctl put': /deadline exceeded|timed out/ },
    '1.13 Experiment': { 'ETCDCTL_ENDPOINTS=$CLIENT etcdctl get': /^\/registry\/configmaps\/default\/order-1$/m },
  },
  2: {
    '2.1 Predict': { 'kubectl get pods --as=anna --watch': /cannot watch resource "pods"/ },
    '2.2 Predict': { 'kubectl replace': /Precondition failed: UID/ },
    '2.4 Predict': { 'kubectl run x': /Always/ },
    '2.5 Predict': { 'kubectl patch': /does not match template/ },
    '2.6 Predict': { "kubectl get pods -l 'env!": /plain/, "kubectl get pods -l 'env,": /No resources/ },
    '2.7 Predict': { 'kubectl get pods -l app=shop': /DELETED +web/ },
    '2.8 Predict': { 'kubectl patch': /may not be specified/ },
    '2.9 Predict': { 'kubectl get pod lost': /Terminating/ },
    '2-experiment': {
      'kubectl get pod shop --watch': / 20 +Running.* 0 +Succeeded/s,
      'kubectl get pod shop': /Completed/,
    },
    '2.10 Predict': { 'kubectl auth can-i update pods': /^no/, 'kubectl auth can-i create pods': /^yes/ },
    '2.11 Predict': {
      'kubectl auth can-i get': /^yes/,
      'kubectl auth can-i list': /^no/,
      'kubectl create role all': /not currently held/,
    },
    '2.12 Check your work': { 'kubectl auth can-i': /^no/ },
    '2.13 Predict': {
      'curl -k $SERVER/api -H "Authorization: Bearer $(kubectl create token default)': /APIVersions/,
      curl: /Unauthorized/,
    },
    '2.13 Check your work': { 'kubectl create token': /"sub":"system:serviceaccount:default:default"/ },
    '2.14 Predict': { 'kubectl get configmap': /colour.*manager: kubectl-create/s },
    '2.14 Check your work': { 'kubectl get deployment': /subresource: scale/ },
    '2.15 Predict': { 'kubectl get deployment web': /4\/4/, 'kubectl get deployment shop': / 1\/1/ },
    '2.15 Check your work': {
      'kubectl apply': [/applied/, /conflict with "kubectl" with subresource "scale"/, /^(.*applied\n){2}$/],
    },
    '2.16 Check your work': {
      'kubectl describe replicaset': /exceeded quota/,
      'kubectl drain': /would violate the pod's disruption budget.*drained/s,
    },
    '2.17 Check your work': { 'kubectl get backups': /keep: 7/ },
    '2.18 Check your work': { 'kubectl create configmap asked': /failed calling webhook/ },
  },
  3: {
    '3.2 Predict': { 'npx tsx': /cpu: 2000, memory: 2147483648/ },
    '3.3 Predict': { 'kubectl get pods': /^(?=.*Pending)(.*Running){2}/s },
    '3.4 Predict': { 'kubectl get pods': /first +1\/1 .*second +0\/1 +Pending.*third +0\/1 +Pending/s },
    '3.5 Predict': { 'kubectl get nodes': /node-1.*node-2/s },
    '3.5 Check your work': { 'npm run cluster': /NodeAffinity/, 'kubectl get pod fast': /node-2/ },
    '3.6 Predict': { 'npm run cluster': /NodeResourcesFit/ },
    '3-experiment': {
      'kubectl get events': /2 node\(s\) were unschedulable/,
      'kubectl get pods': /^(?=(.*node-1){3})(.*node-2){2}/s,
    },
    '3.8 Predict': { 'kubectl get pods': /(near-.*Running.*\n){10}/ },
    '3.10 Check your work': {
      'kubectl get events': /Preempted by pod/,
      'kubectl get pods': /^vip-\S+ +[\da-f-]{36}$/m,
    },
    '3.12 Check your work': { 'npm run cluster -- explain': /OwnPlugin/ },
  },
  4: {
    '4.1 Predict': { 'kubectl get --raw': /BOOKMARK/ },
    '4.2 Predict': { 'npx tsx': /^0\.005\n.*\n655\.36\n$/s },
    '4.3 Predict': { 'kubectl get pods': [/^(web-.* Running .*\n){4}$/, /^web-.* Running .*\n$/] },
    '4.4 Predict': {
      'kubectl get replicasets': /^NAME.*\n(web-.*\n){2}$/,
      'kubectl rollout history': /^REVISION.*\n2 .*\n3 .*\n+$/m,
    },
    '4.5 Predict': { 'kubectl get replicasets': /(?=.* 8 +8 +8 )(?=.* 5 +5 +0 )/s },
    '4-experiment': {
      'kubectl describe node': /unreachable:NoExecute/,
      'kubectl get deployment': /shop +[12]\/3/,
      'kubectl get pods': /1\/1 +Terminating/,
    },
    '4.7 Predict': { 'kubectl get endpointslices': /lonely-\w+ +IPv4 +<unset> +<unset>/ },
    '4.8 Predict': { 'kubectl get namespace': /finalizers remaining: example\.com\/nobody/ },
    '4.9 Predict': { 'kubectl get service front': [/LoadBalancer +\S+ +\d/, /loadBalancer: \{\}/] },
    '4.9 Experiment': {
      'kubectl describe service': /http:\/\/localhost:\d+.*\(Proxy\)/s,
      'docker ps': [/balancer-front/, /NAMES\n$/],
      'for i in': [/failed/, /^ *20 answered\n$/],
      'kubectl get service front': /load-balancer-cleanup/,
      curl: /answered/,
    },
    '4.11 Check your work': { 'kubectl get jobs': /hello +Complete/, 'kubectl get pod -l job-name=hello': /^$/ },
    '4.12 Check your work': { 'kubectl get jobs': /tick-\d+ +Complete/ },
    '4.13 Predict': { 'kubectl drain': /--ignore-daemonsets/ },
    '4.13 Check your work': {
      'kubectl get pods': [/(node-watch.* Running .*\n){2}/, /^NAME.*\nnode-watch.* Running .* node-1 .*\n$/],
    },
    '4.14 Predict': { 'kubectl get pods': /counter-1 .*Terminating/ },
    '4.14 Check your work': { 'kubectl get pods': /counter-1 .*Running/ },
    // Older than the command that undid the update: it is still the pod that cannot start.
    '4.15 Predict': { 'kubectl get pods': [/counter-1 .*Pending/, /counter-1 +0\/1 +Pending +0 +([2-9]\ds|\d+m)/] },
    '4.15 Check your work': { 'kubectl get pods': /counter-1 .*Terminating.*counter-0 .*Terminating/s },
    '4.16 Predict': { 'kubectl describe hpa': /missing request for cpu/ },
    '4.16 Check your work': { 'kubectl get hpa': /cpu: \d+%\/80% +3 +5 +3 / },
    '4.17 Predict': { 'kubectl describe pvc': /WaitForFirstConsumer/ },
    '4.17 Check your work': { 'kubectl logs': /was started ([2-9]|\d\d+) times/ },
    '4.19 Predict': { 'kubectl get configmap': /^\["example\.com\/dns"\]$/ },
  },
  5: {
    // A simulated node has 8 GiB.
    '5.1 Predict': { 'kubectl get node': /^(\d+Ki \d+Ki|8Gi 8092Mi)/ },
    '5.4 Predict': { 'kubectl get pod crash': /CrashLoopBackOff/ },
    '5.5 Predict': { 'npx tsx': /ContainerDied/ },
    '5-experiment': { 'kubectl get pod shop': [/ 0 +<none>/, / 1 +137/] },
    '5.6 Predict': { 'kubectl get pod qos': /^Guaranteed$/ },
    '5.7 Predict': { 'npx tsx': /^2\n/ },
    '5.8 Check your work': { 'kubectl logs': /listens on port 8080/ },
    '5.9 Predict': { 'npx tsx': /30 \{/ },
    '5.10 Predict': { 'kubectl get pod report': /Completed/ },
    '5.11 Check your work': { 'kubectl get pods': /(Error|Completed).*Pending/s },
    '5.12 Predict': { 'npx tsx': /pauseMs: 300000/ },
    '5.12 Check your work': { 'kubectl get pod typo': /ErrImagePull.*ImagePullBackOff/s },
    '5.13 Predict': { 'npx tsx': /failure 10\n$/ },
    '5.14 Predict': { '(cd': /No such file/ },
    '5.14 Check your work': { 'kubectl exec web': /\.\.data -> / },
  },
  6: {
    '6-experiment': {
      'docker exec': /--probability 0\.333.*--probability 0\.5/s,
      'kubectl exec customer': [/^( +\d+ Socks .*\n){3}$/, /^ +30 Socks .*\n$/],
    },
    // A machine without the program gets an error that names it.
    '6.7 Check your work': { 'docker exec': /conntrack/ },
    '6.8 Check your work': { 'kubectl exec client': /10\.96\./ },
    '6.10 Predict': { 'npx tsx': /\{ ingress: \[\](, egress: undefined)? \}/ },
    '6.11 Check your work': { 'kubectl exec client -- wget -T': /refused/i },
    '6.12 Check your work': { 'docker exec': /service-/ },
    '6.13 Check your work': {
      'kubectl exec client': /^( +10 hello-\S+\n){3}$/,
      'docker exec': [/:80 rr\n(.*:8080 +Masq +1 +0 +10 *\n){3}/, /:8080 +Masq +0 /],
    },
  },
} satisfies Record<number, Outputs>
