/**
 * Runs the commands that a player puts into pods: that of a container, of an exec probe, and of a hook. They get the
 * programs of `kubectl exec`. Any other command ends at once, and says which programs there are.
 *
 * Guarantee: a command takes its time from the container's clock, so it replays with the cluster.
 */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { ContainerShell } from '#simulation/images/pretend-image.ts'
import { checkPodCommand, withoutFolder } from '#simulation/terminal/kubectl/exec.ts'
import { podPrograms } from '#simulation/terminal/pod-programs.ts'
import { fail, type Io, type Program } from '#simulation/terminal/program.ts'
import { Shell } from '#simulation/terminal/shell/shell.ts'

const EXIT_CANNOT_RUN = 127
const EXIT_KILLED = 137
const MS_BY_UNIT: Readonly<Record<string, number>> = { '': 1_000, s: 1_000, m: 60_000, h: 3_600_000, d: 86_400_000 }

/** Pods often sleep for hours. Unlike the terminal's program, this one needs only one timer for that. */
const sleep: Program = {
  run({ words: [time = ''] }, io) {
    if (time === 'infinity') return new Promise(() => {})
    const [, amount, unit = ''] = /^(\d+(?:\.\d+)?)([smhd]?)$/.exec(time) ?? fail('Usage: sleep SECONDS')
    return io.sleep(Number(amount) * MS_BY_UNIT[unit]!)
  },
}

/** @param getCluster is called only when a command starts, because the shell exists before its cluster */
export function createContainerShell(getCluster: () => SimulatedCluster): ContainerShell {
  return (container, command, output) => {
    const ended = new AbortController()

    function end(exitCode: number): void {
      if (ended.signal.aborted) return
      ended.abort()
      output.exited(exitCode)
    }

    function write(stream: 'stdout' | 'stderr', text: string): void {
      if (!ended.signal.aborted) output.write(stream, text)
    }

    async function run(): Promise<number> {
      checkPodCommand(command)
      const cluster = getCluster()
      const { name, namespace } = container.pod.metadata
      const pod = cluster.get<Pod>(resources.pods, name, namespace) ?? container.pod
      const exit: Program = { run: ({ words }, io) => end(Number(words[0] ?? io.variables.get('?')) || 0) }
      const io: Io = {
        cluster,
        stdin: [],
        signal: ended.signal,
        files: new Map(container.files),
        variables: new Map(Object.entries({ HOSTNAME: pod.spec?.hostname ?? name, ...container.env })),
        out: (text) => write('stdout', text),
        err: (text) => write('stderr', text),
        async sleep(ms) {
          await new Promise<void>((resolve) => container.clock.setTimer(ms, resolve))
          ended.signal.throwIfAborted()
        },
      }
      const programs = podPrograms(pod, { isPartOfRun: true, added: { sleep, exit } })
      return new Shell(programs).start(withoutFolder(command), io)
    }

    return {
      start() {
        run().then(end, (error: unknown) => {
          write('stderr', `${describeError(error)}\n`)
          end(EXIT_CANNOT_RUN)
        })
      },
      terminate: () => end(EXIT_KILLED),
      kill: () => end(EXIT_KILLED),
    }
  }
}
