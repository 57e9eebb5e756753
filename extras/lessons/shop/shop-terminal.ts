/** Runs a command in the shop's terminal. Where the cluster's own words would leave a beginner stuck, it adds a hint. */
import { FULL_CLUSTER_ADVICE } from '#apiserver/given/small/handle-request.ts'
import type { RunOptions, Terminal } from '#simulation/terminal/terminal.ts'
import { adviceFor } from './advice.ts'
import { MANIFEST } from './exercise.ts'

const MAX_OBJECTS = 20
/** The first errors of a command are enough for a hint. */
const KEPT_ERROR_LENGTH = 10_000

/** For what people try, and the lessons do not have. The pattern is matched with the command and with its errors. */
const WAYS_INSTEAD: readonly (readonly [RegExp, string])[] = [
  [/cannot open an editor/, `Change ${MANIFEST}, and apply it.`],
  [/has no metrics/, 'kubectl describe nodes shows how much CPU and memory the pods have requested.'],
  [/has no (configmaps|secrets)/, `In these lessons, a setting stands under env in ${MANIFEST}.`],
  [/has no Namespace/, 'In these lessons, everything is in the namespace default. Leave the Namespace out.'],
  [/the small cluster has no/, 'You can reach the goals without that.'],
  [/^\s*export /, `The variable is set in this terminal only. A container gets its own from env in ${MANIFEST}.`],
]

/** Resolves with the exit code. */
export async function runWithHints(
  terminal: Terminal,
  script: string,
  { write, signal }: RunOptions & { signal: AbortSignal },
): Promise<number> {
  const readsFile = / (-f|--filename)/.test(script) && script.includes(MANIFEST)
  const manifest = (readsFile && terminal.files.get(MANIFEST)) || ''
  const objects = manifest.match(/\bkind"?:/g)?.length ?? 0
  if (objects > MAX_OBJECTS) {
    write(`${MANIFEST} has ${objects} objects. This simulation has room for ${MAX_OBJECTS}.\n`, 'stderr')
    return 1
  }
  let errors = ''
  const exitCode = await terminal.run(script, {
    signal,
    write(text, stream) {
      if (stream === 'stderr' && errors.length < KEPT_ERROR_LENGTH) errors += text
      // That advice leads out of the lesson.
      write(text.replace(` ${FULL_CLUSTER_ADVICE}`, ''), stream)
    },
  })
  const way = WAYS_INSTEAD.find(([pattern]) => pattern.test(errors) || pattern.test(script))?.[1]
  const advice = adviceFor(exitCode === 0 ? '' : errors, manifest) ?? way
  if (advice) write(`Hint: ${advice}\n`, 'stdout')
  return exitCode
}
