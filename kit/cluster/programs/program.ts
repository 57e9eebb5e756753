/**
 * Shared by all component programs: they start when they are the process's main module, stop on SIGTERM or SIGINT, and say
 * in one line why they could not start. Each exports its `start`, so that `--in-process` can compose them in one process.
 */
import { realpathSync } from 'node:fs'
import { pathToFileURL } from 'node:url'
import { parseArgs } from 'node:util'
import { createLog } from '#kit/contracts/log.ts'
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import { parseDuration } from '#kit/go-duration.ts'

/** Starts a component from its command-line flags (without the program's name). */
export type StartProgram = (argv: readonly string[]) => Promise<RunningComponent>

/** In the place of a flag's default: the flag must be given. */
export const REQUIRED = Symbol('required')

/** By flag, such as `data-dir <path>`: its description, and perhaps its default and the valid values. */
export type FlagTable = Readonly<Record<`${string} ${string}`, string | FlagRow>>
type FlagRow = readonly [description: string, value: string | typeof REQUIRED, choices?: readonly string[]]
type Camel<Name> = Name extends `${infer First}-${infer Rest}` ? `${First}${Capitalize<Camel<Rest>>}` : Name
type FlagName<Flag> = Flag extends `${infer Name} ${string}` ? Camel<Name> : never
type FlagValue<Row> = Row extends string
  ? string | undefined
  : Row extends readonly [string, string, readonly (infer Choice)[]]
    ? Choice
    : string

/** The values of a program's flags, by their names in camel case. `--leader-elect` alone means "true". */
export function parseFlags<const Table extends FlagTable>(
  argv: readonly string[],
  name: string,
  description: string,
  table: Table,
): { readonly [Flag in keyof Table as FlagName<Flag>]: FlagValue<Table[Flag]> } {
  const flags = Object.entries<string | FlagRow>(table).map(([usage, row]): Flag => {
    const [text, value, choices] = typeof row === 'string' ? [row] : row
    return { name: usage.split(' ')[0]!, usage: `--${usage}`, text, value, choices }
  })
  if (argv.includes('--help') || argv.includes('-h')) {
    console.log([`${name} [options]: ${description}`, ...flags.map(describeFlag)].join('\n\n'))
    process.exit(0)
  }
  const switches = flags.filter(({ usage }) => usage.endsWith(']')).map((flag) => `--${flag.name}`)
  const standsAlone = (arg: string, at: number) => switches.includes(arg) && (argv[at + 1] ?? '-').startsWith('-')
  const { values } = parseArgs({
    args: argv.map((arg, at) => (standsAlone(arg, at) ? `${arg}=true` : arg)),
    options: Object.fromEntries(flags.map((flag) => [flag.name, { type: 'string' } as const])),
  })
  const camelCase = (text: string) => text.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase())
  return Object.fromEntries(flags.map((flag) => [camelCase(flag.name), checked(flag, values[flag.name])])) as never
}

interface Flag {
  readonly name: string
  /** `--data-dir <path>` */
  readonly usage: string
  readonly text: string
  readonly value: string | typeof REQUIRED | undefined
  readonly choices: readonly string[] | undefined
}

function describeFlag({ usage, text, value, choices }: Flag): string {
  const usual = value === REQUIRED ? ' Required.' : value ? ` The default is ${value}.` : ''
  return `${usage}: ${text}.${choices ? ` One of ${choices.join(', ')}.` : ''}${usual}`
}

function checked({ name, usage, value, choices }: Flag, given: string | undefined): string | undefined {
  const chosen = given ?? value
  if (chosen === REQUIRED) throw new Error(`${usage} is required. --help lists all options.`)
  if (given === undefined || !choices || choices.includes(given)) return chosen
  throw new Error(`--${name} must be one of ${choices.join(', ')}, not "${given}".`)
}

/** The value of a flag such as `--node-monitor-period 1m30s`. */
export function millisecondsOf(text: string): number {
  const duration = parseDuration(text)
  if ('ms' in duration && duration.ms >= 0) return duration.ms
  throw new Error(`"${text}" is not a duration. Write it like 40s or 1m30s.`)
}

/** The value of a flag such as `--max-pods 30`. */
export function countOf(flag: string, text: string): number {
  if (/^\d{1,9}$/.test(text)) return Number(text)
  throw new Error(`${flag} must be a whole number, not "${text}".`)
}

/** The name of this candidate for a Lease, if the supervisor has chosen one: see ../boot/start-components.ts. */
export function leaseIdentity(): string | undefined {
  return process.env.CLUSTER_LEASE_IDENTITY
}

export function runAsProgram(moduleUrl: string, name: string, start: StartProgram): void {
  if (!isMainModule(moduleUrl)) return
  const log = createLog(name)
  process.on('uncaughtException', (error) => log.error('unexpected', error))
  process.on('unhandledRejection', (error) => log.error('unexpected', error))
  // The supervisor stops its components in order: see ../processes/supervisor.ts.
  const isSupervised = Boolean(process.env.CLUSTER_SUPERVISED)
  if (isSupervised) process.on('SIGINT', () => {})
  start(process.argv.slice(2)).then(
    (component) => {
      const stop = () => void component.stop().finally(() => process.exit(0))
      process.once('SIGTERM', stop)
      if (!isSupervised) process.once('SIGINT', stop)
      // A program with a learner's code reports this: see kit/loading/own-code-reporter.ts.
      Reflect.get(globalThis, 'noteStart')?.()
    },
    (error) => {
      log.error('could not start', error)
      process.exit(1)
    },
  )
}

/** Node resolves links in a module's address, but not in `argv`: `.cluster` may be a link to another disk. */
function isMainModule(moduleUrl: string): boolean {
  const started = process.argv[1]
  return started !== undefined && moduleUrl === pathToFileURL(realpathSync(started)).href
}
