/** Where this cluster runs follows from `--runtime`, and from where the Docker engine is. */
import { type CriRuntimeName, isCriRuntime } from '../../data/runtime-names.ts'
import { engineAddress, isEngineHere, isSystemSocket } from '../../engine/engine-place.ts'
import { ensureDockerEngine, refusalOf } from '../../engine/ensure-docker-engine.ts'
import type { Boot } from '../boot-context.ts'
import { inHostContainer, onThisMachine } from './docker.ts'
import type { Place } from './place.ts'
import { withSimulatedPods } from './simulated.ts'

export async function findPlace(boot: Boot): Promise<Place> {
  const { runtime } = boot.options
  if (runtime === 'fake') return withSimulatedPods(boot)
  if (!isCriRuntime(runtime)) return (await hasEngineHere(boot)) ? onThisMachine(boot) : inHostContainer(boot)

  // It is loaded only now, so that a start with Docker takes no longer.
  const { demandMachineFor, withOwnRuntimes } = await import('./own-runtimes.ts')
  // The engine comes before the advice to use sudo, because root does not see the user's engine.
  if (await usersEngineIsElsewhere(boot)) throw new Error(needsEngineHere(runtime))
  await demandMachineFor(runtime)
  if (await hasEngineHere(boot)) return withOwnRuntimes(boot, runtime)
  throw new Error(needsEngineHere(runtime))
}

function needsEngineHere(runtime: CriRuntimeName): string {
  return (
    `--runtime ${runtime} needs a Docker engine that runs as root on this machine, because the nodes are its ` +
    'containers. This one is elsewhere, as with Docker Desktop, or it is rootless. Choose another one ' +
    '("docker context ls" lists them), or start without --runtime.'
  )
}

/** For an ordinary user of Linux. An engine that does not answer is judged by its address. */
async function usersEngineIsElsewhere({ docker, steps }: Boot): Promise<boolean> {
  if (process.platform !== 'linux' || process.getuid?.() === 0) return false
  if (await refusalOf(docker)) return !isSystemSocket(engineAddress())
  return !(await steps.run(() => isEngineHere(docker)))
}

/** Starts an engine if there is none, and if it can. */
async function hasEngineHere({ docker, steps, report }: Boot): Promise<boolean> {
  await ensureDockerEngine((detail) => report('runtime', detail, true))
  return steps.run(() => isEngineHere(docker))
}
