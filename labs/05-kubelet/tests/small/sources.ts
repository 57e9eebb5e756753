/** Where Kubernetes describes the rules of the scenes. */
export const NODES = 'Kubernetes documentation "Nodes" (Self-registration, Node heartbeats)'
export const LIFECYCLE = 'Kubernetes documentation "Pod Lifecycle"'
export const TERMINATION = 'Kubernetes documentation "Pod Lifecycle" (Termination of Pods)'
export const WORKERS = 'kubelet pod_workers.go (podWorkers)'
export const SYNC = 'kubelet kuberuntime/kuberuntime_manager.go (SyncPod)'
export const CLEANUP = 'kubelet kubelet_pods.go (HandlePodCleanups)'
