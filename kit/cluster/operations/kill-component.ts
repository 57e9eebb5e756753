/** Kills one process of a running cluster. Its supervisor starts it again. */
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { bundlePrograms } from '../components/bundle-programs.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { execInContainer } from '../network/container-exec.ts'
import { noSuchComponent, runningState } from '../processes/running-state.ts'
import { otherEngine } from './engine-problems.ts'

/**
 * Learners change their code while the cluster runs. So it is bundled again before, and a syntax error leaves the old process alone.
 *
 * @returns what happened, in a sentence. Throws if there is no such process.
 */
export async function killComponent(directory: ClusterDirectory, component: string): Promise<string> {
  const state = await runningState(directory)
  if (!state) throw new Error(`The cluster "${directory.name}" is not running.`)
  const found = Object.hasOwn(state.components, component) ? state.components[component] : undefined
  if (!found) throw new Error(noSuchComponent(component, Object.keys(state.components)))
  if (found.pid === undefined) throw new Error(`${component} is not running at the moment. It restarts soon.`)
  if (state.mine) await bundlePrograms(directory, state.mine, state.small, state.ownFiles)
  if (state.container) {
    const docker = createDockerClient()
    const problem = await otherEngine(docker, directory)
    if (problem) throw new Error(problem)
    await execInContainer(docker, state.container, ['sh', '-c', `kill -9 ${found.pid}`])
  } else process.kill(found.pid, 'SIGKILL')
  return `Killed ${component} (process ${found.pid}). It restarts now${state.mine ? ', with your newest code' : ''}.`
}
