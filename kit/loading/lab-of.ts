/** The lab that builds a component: the folder in `labs/` and `solutions/` by the component's name in imports. */
export const LAB_OF = {
  etcd: '01-etcd-raft',
  apiserver: '02-apiserver',
  scheduler: '03-scheduler',
  controllers: '04-controllers',
  kubelet: '05-kubelet',
  proxy: '06-kube-proxy',
} as const
