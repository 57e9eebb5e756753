/**
 * `kubectl exec`. The API server checks the request and asks the kubelet for the container's environment. The command
 * then runs in this terminal's shell, with the pod's variables, files and place in the network.
 */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { podFiles } from '../../images/pod-files.ts'
import { podPrograms } from '../pod-programs.ts'
import { fail, findProgram, NotFound, nextWords } from '../program.ts'
import { Shell } from '../shell/shell.ts'
import { command, type Kubectl } from './kubectl.ts'
import { pairsOf } from './label.ts'
import { selectContainer, selectPod } from './select.ts'

export const exec = command({
  usage: 'POD [-c CONTAINER] -- COMMAND…',
  flags: 'c|container= i|stdin t|tty',
  check: ({ rest }) => checkPodCommand(rest),
  async run(kubectl) {
    const { pod } = await selectPod(kubectl, kubectl.args.words[0])
    const phase = pod.status?.phase
    if (phase === 'Succeeded' || phase === 'Failed')
      fail(`cannot exec into a container in a completed pod; current phase is ${phase}`)
    const exitCode = await runInPod(kubectl, pod, selectContainer(kubectl, pod), kubectl.args.rest)
    if (exitCode !== 0 && !kubectl.io.signal.aborted) kubectl.io.err(`command terminated with exit code ${exitCode}\n`)
    return exitCode
  },
})

/** Throws if a simulated container cannot run the command. */
export function checkPodCommand(words: readonly string[]): void {
  const programs = podPrograms({})
  if (words.length === 0) fail('error: you must specify a command for the container, after "--"')
  try {
    findProgram(programs, withoutFolder(words))
  } catch (error) {
    if (!(error instanceof NotFound)) throw error
    fail(`A simulated container has no program "${words[0]}". It has: ${nextWords(programs, '').sort().join(', ')}.`)
  }
}

export async function runInPod(
  kubectl: Kubectl,
  pod: Pod,
  container: string,
  words: readonly string[],
): Promise<number> {
  const { io, args } = kubectl
  const path = kubectl.pathOf({ resource: resources.pods, object: pod }, 'exec')
  const environment = await kubectl.request<string[]>('GET', path, {
    query: { container, command: 'env', stdout: 'true' },
  })
  const variables = new Map(
    Object.entries({ HOSTNAME: pod.spec?.hostname ?? pod.metadata!.name!, ...pairsOf(environment) }),
  )
  const files = await podFiles(io.cluster, pod, container)
  const before = new Map(files)
  const exitCode = await new Shell(podPrograms(pod)).start(withoutFolder(words), {
    ...io,
    variables,
    files,
    stdin: args.has('stdin') ? io.stdin : [],
  })
  if ([...files].some(([name, text]) => before.get(name) !== text))
    io.err('Warning: a simulated container keeps no file that a command writes.\n')
  return exitCode
}

export function withoutFolder([program = '', ...rest]: readonly string[]): string[] {
  return [program.replace(/^(\/usr)?\/bin\//, ''), ...rest]
}
