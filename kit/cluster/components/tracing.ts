/** The environment in which a component records spans (`kit/core/tracing/trace.ts`). */
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { parseMine } from '#loading/component-sources.ts'
import type { ClusterDirectory } from '../data/cluster-directory.ts'
import { type Component, LAB_OF_PROGRAM } from './components.ts'

export function traceFileOf({ traces }: ClusterDirectory, component: string): string {
  return join(traces, `${component}.jsonl`)
}

export function tracingOf(
  directory: ClusterDirectory,
  mine: string | undefined,
): (component: Component) => Record<string, string> {
  mkdirSync(directory.traces, { recursive: true })
  const own = parseMine(mine)
  return ({ name, program }) => ({
    TRACE_FILE: traceFileOf(directory, name),
    OTEL_SERVICE_NAME: name,
    ...(own.includes(LAB_OF_PROGRAM[program]) && { TRACE_LEARNER: 'true' }),
  })
}
