/** `--runtime fake`: the components run on this machine, and there are no containers. All addresses are on loopback. */
import { killLeftoverProcesses, removePodSecrets } from '../../operations/teardown.ts'
import type { Boot } from '../boot-context.ts'
import { chooseLayout } from '../choose-layout.ts'
import type { Place } from './place.ts'

export function withSimulatedPods(boot: Boot): Place {
  const { options, directory, docker, steps, report } = boot
  return {
    inContainer: false,
    async prepare() {
      await steps.run(() => killLeftoverProcesses(directory))
    },
    createNetwork() {
      steps.onStop(() => removePodSecrets(docker, directory, false))
      return steps.run(() =>
        chooseLayout(boot, false, {
          claimNetwork: async () => ({ subnet: '10.244.0.0/16', gateway: '127.0.0.1', dockerName: options.name }),
          nodeAddresses: (_, ordinal) => ({ ip: '127.0.0.1', podCidr: `10.244.${ordinal}.0/24` }),
        }),
      )
    },
    async startMachines(_, files) {
      report('files')
      await files
      return { nodeContainers: Promise.resolve([]) }
    },
  }
}
