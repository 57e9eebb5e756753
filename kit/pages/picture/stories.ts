/** What the picture tells about each program and each kind of object. */

export interface ComponentStory {
  /** In its box. */
  readonly role?: string
  readonly does: string
  readonly talksTo: string
  /** What a cluster lacks while the component is down. */
  readonly lost: string
  /** The lab that builds it. */
  readonly lab?: number
}

export const componentStories: Readonly<Record<string, ComponentStory>> = {
  etcd: {
    role: 'stores all objects',
    does:
      'Stores all objects of the cluster as keys and values. It has several members. ' +
      'They use Raft to agree on each change, so the cluster survives the loss of one member.',
    talksTo: 'The API server is its only client. The members also talk to each other.',
    lost: 'One of three members: nothing. Two of three: no object can be changed any more. Pods that run keep running.',
    lab: 1,
  },
  'kube-apiserver': {
    does:
      'Serves the Kubernetes API. It authenticates each request, decides whether it is allowed, validates the ' +
      'object, stores it in etcd, and reports the change to all that watch.',
    talksTo:
      'etcd. All other components and kubectl are its clients. They never talk to each other: ' +
      'they write objects here, and watch the objects of the others.',
    lost:
      'kubectl gets no answer, and no component learns anything new. ' +
      'Pods that run keep running, and Services still reach them.',
    lab: 2,
  },
  'kube-scheduler': {
    role: 'picks nodes',
    does:
      'Picks a node for each new pod. Filters remove the nodes on which the pod cannot run. ' +
      'Scores decide between the others.',
    talksTo: 'The API server: it watches pods and nodes, and writes the name of the node into the pod.',
    lost: 'New pods stay Pending. Pods that have a node do not notice.',
    lab: 3,
  },
  'kube-controller-manager': {
    role: 'creates what is missing',
    does:
      'Runs the controllers. Each controller compares what you asked for with what exists, and acts on the ' +
      'difference. For example, it creates a pod when a ReplicaSet has too few.',
    talksTo: 'The API server: it watches objects, and creates, changes and deletes others.',
    lost:
      'A pod that is deleted is not replaced, a rollout stops half-way, and the pods of a failed node are not ' +
      'moved.',
    lab: 4,
  },
  kubelet: {
    does:
      'Runs the pods of its node. It starts their containers, probes them, restarts them when they fail, and ' +
      'reports their status.',
    talksTo: 'The API server: it watches the pods of its node. The container runtime: it starts and stops containers.',
    lost:
      'Containers keep running, but nobody restarts them. ' +
      'After a while the node counts as NotReady, and other nodes get new pods in place of its own.',
    lab: 5,
  },
  'kube-proxy': {
    does:
      'Makes Services work on its node. ' +
      'It writes packet rules that send traffic for the address of a Service to one of its pods.',
    talksTo: 'The API server: it watches Services and EndpointSlices. The kernel: it writes the rules.',
    lost:
      'The present rules still work, but they no longer follow the pods: ' +
      'new pods get no traffic, and some connections go to pods that no longer exist.',
    lab: 6,
  },
  'cloud-controller-manager': {
    role: 'load balancers',
    does:
      'Runs the controllers that depend on a cloud provider. ' +
      'For each Service of the type LoadBalancer, it asks the cloud for a load balancer, and writes its address into ' +
      'the Service.',
    talksTo:
      'The API server: it watches Services and nodes, and writes the status of Services. The cloud, which is Docker ' +
      'after npm start -- --cloud. Without a cloud, it writes the addresses of the nodes.',
    lost: 'Load balancers keep working. A new Service gets none, and a Service that has one cannot be deleted.',
    lab: 4,
  },
  'container-runtime': {
    does:
      'Pulls images, and starts and stops containers when the kubelet asks for it. ' +
      'It is a separate program, such as containerd or Docker, and knows nothing about the API server.',
    talksTo: 'The kubelet, which is its client. The kernel, which isolates the containers and limits their resources.',
    lost: 'No container starts or stops, and the kubelet reports its node as NotReady.',
  },
  'cluster-dns': {
    role: 'names',
    does: 'Answers the name of a Service with its cluster IP, so that pods need not know addresses.',
    talksTo: 'The API server: it watches Services and EndpointSlices. Pods ask it for names.',
    lost: 'Pods cannot look up names. Addresses still work.',
    lab: 6,
  },
  user: {
    does:
      'You never tell a component what to do. With kubectl, you write objects that say what you want. ' +
      'The components watch them, and act.',
    talksTo: 'The API server.',
    lost: 'Nothing. The cluster keeps the state that you asked for.',
  },
}

export const kindStories: Readonly<Record<string, string>> = {
  Node:
    'A machine that runs pods. Its kubelet sends a heartbeat every ten seconds. ' +
    'A taint keeps away pods that do not tolerate it.',
  Pod:
    'One or more containers that run together on one node. A pod never moves: ' +
    'if it is lost, a controller creates another one.',
  Deployment: 'Says how many pods of one template should run. It has a ReplicaSet for each version of the template.',
  ReplicaSet: 'Keeps a number of equal pods running.',
  StatefulSet: 'Keeps pods with fixed names and their own volumes, and starts them in order.',
  DaemonSet: 'Keeps one pod on each node.',
  Job: 'Runs pods until enough of them have succeeded.',
  CronJob: 'Creates a Job at the times of its schedule.',
  Service: 'One name and one address for all ready pods that match its selector.',
  LoadBalancer:
    'It runs outside of the cluster, and passes connections on to the node port of its Service. ' +
    'It checks the health of each node, and leaves out those that fail.',
  EndpointSlice: 'Lists the addresses of the pods behind a Service. kube-proxy makes its rules from it.',
}
