/** The command line of the checker, and which of its flags need each other. */
import { join } from 'node:path'
import { parseArgs } from 'node:util'
import { UsageError } from '#course/terminal/usage-error.ts'
import { FORMATS } from '../../../../checker/report/formats.ts'

const OPTIONS = {
  format: { type: 'string', default: 'table' },
  out: { type: 'string' },
  timeout: { type: 'string' },
  seed: { type: 'string' },
  roster: { type: 'string' },
  only: { type: 'string', multiple: true, default: [] as string[] },
  lab: { type: 'string', multiple: true, default: [] as string[] },
  step: { type: 'string', multiple: true, default: [] as string[] },
  again: { type: 'boolean', default: false },
  'star-bonus': { type: 'boolean', default: false },
  trust: { type: 'boolean', default: false },
  overrides: { type: 'string' },
  gradebook: { type: 'string' },
  column: { type: 'string' },
  feedback: { type: 'boolean', default: false },
  'id-column': { type: 'string' },
  assignment: { type: 'string' },
  hidden: { type: 'string' },
  'on-cluster': { type: 'boolean', default: false },
  kubeconfig: { type: 'string' },
  workers: { type: 'string', default: '10' },
  image: { type: 'string' },
  namespace: { type: 'string' },
  'node-selector': { type: 'string' },
  oral: { type: 'boolean', default: false },
  incident: { type: 'string', multiple: true, default: [] as string[] },
  'own-seeds': { type: 'boolean', default: false },
} as const

export type Flags = ReturnType<typeof parse>['values']

export function readFlags(args: string[]): { values: Flags; positionals: string[] } {
  const { values, positionals } = parse(args)
  if (positionals.length === 0) {
    throw new UsageError('Name the submissions to grade, for example: npm run checker -- ../submissions/*')
  }
  if (!FORMATS[values.format]) throw new UsageError(`--format must be one of ${Object.keys(FORMATS).join(', ')}`)
  if (values.gradebook && !values.out) throw new UsageError('--gradebook needs --out DIR for the filled copy')
  if (values.column && !values.gradebook) throw new UsageError('--column needs --gradebook FILE')
  if (values.feedback && !values.out) throw new UsageError('--feedback needs --out DIR for the zips')
  if (values.seed !== undefined && values.out) {
    throw new UsageError('--seed only repeats a run, and changes no stored results. Leave out --out.')
  }
  if (values.oral && !values.out) throw new UsageError('--oral needs --out DIR for the sheets')
  if (values.oral && values['on-cluster']) {
    throw new UsageError('--oral runs on this machine. Grade with --on-cluster first, and then run --oral without it.')
  }
  for (const option of ['namespace', 'node-selector'] as const) {
    if (values[option] && !values['on-cluster']) throw new UsageError(`--${option} needs --on-cluster`)
  }
  return { values, positionals }
}

/** `overrides.yaml` in the folder of results, unless another one is named. */
export function decisionsFile({ overrides, out }: Flags): string | undefined {
  return overrides || (out ? join(out, 'overrides.yaml') : undefined)
}

function parse(args: string[]) {
  return parseArgs({ args, allowPositionals: true, options: OPTIONS })
}
