/** Where Kubernetes describes the rules of the scenes. */
export const REPLICA_SET = 'Kubernetes documentation "ReplicaSet"'
export const SLICES = 'Kubernetes documentation "EndpointSlices"'
export const GARBAGE = 'Kubernetes documentation "Garbage Collection"'
export const NODES = 'Kubernetes documentation "Nodes" (Node heartbeats, Node controller)'
export const EXPECTATIONS = 'kube-controller-manager controller_utils.go (ControllerExpectations)'
export const CONTROLLERS = 'Kubernetes documentation "Controllers"'
