/** The components of the shop's cluster that a learner's file can be, by the id of its chapter. */
import type { SmallCode } from '#simulation/small/programs.ts'

export interface Component {
  /** As in "your scheduler". */
  readonly noun: string
  /** The function that the file exports. */
  readonly entry: keyof SmallCode
  /** The id of the first lesson after which the file can carry a shop. Until then, ours stands in. */
  readonly from: string
  /** The part of the course. The files of part two run only in its own shop lessons. */
  readonly part: 1 | 2
}

export const COMPONENTS = {
  scheduler: { noun: 'scheduler', entry: 'runScheduler', from: 'scheduler-2', part: 1 },
  controllers: { noun: 'controllers', entry: 'runControllers', from: 'controllers-7', part: 1 },
  kubelet: { noun: 'kubelet', entry: 'runKubelet', from: 'kubelet-12', part: 1 },
  proxy: { noun: 'proxy', entry: 'runProxy', from: 'proxy-3', part: 1 },
  deployments: { noun: 'Deployment controller', entry: 'runDeployments', from: 'deployments-4', part: 1 },
  'api-server': { noun: 'API server', entry: 'startApiServer', from: 'api-server-13', part: 2 },
  etcd: { noun: 'etcd', entry: 'startMember', from: 'etcd-12', part: 2 },
} as const satisfies Record<string, Component>

export type ComponentName = keyof typeof COMPONENTS
