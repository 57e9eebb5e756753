/** Small components in the place of their big ones: `createCluster({ components: smallComponents([3, 5]) })`. */
import { REPLACED_CONTROLLERS } from '#cluster/components/component-list.ts'
import { clientForBigCluster } from '#controllers/given/small-client.ts'
import { runControllers } from '#controllers/small-controllers.ts'
import { runComponent } from '#kit/contracts/component-end.ts'
import { CLIENT_PROGRAMS, type StartComponent } from '../programs.ts'
import { kubeletProgram, SMALL_CODE, smallPrograms } from './programs.ts'

const SMALL_PROGRAMS = smallPrograms()
const BY_LAB = {
  3: { 'kube-scheduler': SMALL_PROGRAMS['kube-scheduler'] },
  4: { 'kube-controller-manager': amongBigControllers(runControllers) },
  5: { kubelet: kubeletProgram(SMALL_CODE.runKubelet, { isAmongBig: true }) },
  6: { 'kube-proxy': Object.assign(SMALL_PROGRAMS['kube-proxy'], { ignoresNetworkPolicies: true }) },
} satisfies Record<number, Record<string, StartComponent>>

export function smallComponents(labs: readonly (keyof typeof BY_LAB)[]): Record<string, StartComponent> {
  return Object.assign({}, ...labs.map((lab) => BY_LAB[lab]))
}

/** Runs small controllers beside those big ones that they do not replace. */
export function amongBigControllers(run: typeof runControllers): StartComponent {
  return (context) => {
    const others = { ...context, disabled: REPLACED_CONTROLLERS }
    return Promise.all([
      CLIENT_PROGRAMS['kube-controller-manager'](others),
      runComponent(run, { ...context, client: clientForBigCluster(context.client) }),
    ])
  }
}
