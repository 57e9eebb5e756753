/** Small texts of a journey. */

const KINDS: Readonly<Record<string, string>> = {
  pods: 'pod',
  deployments: 'Deployment',
  replicasets: 'ReplicaSet',
  statefulsets: 'StatefulSet',
  daemonsets: 'DaemonSet',
  jobs: 'Job',
  cronjobs: 'CronJob',
  services: 'Service',
}

/** "/registry/deployments/default/web" is "the Deployment web". */
export function objectAt(key: string): string {
  const [resource = '', , name = ''] = key.replace('/services/specs/', '/services/').split('/').slice(-3)
  return `the ${KINDS[resource] ?? resource} ${name}`
}

export function duration(ns: bigint): string {
  if (ns === 0n) return '0 ms'
  const ms = Number(ns) / 1e6
  return ms < 1000 ? `${ms.toFixed(ms < 10 ? 2 : 0)} ms` : `${(ms / 1000).toFixed(2)} s`
}
