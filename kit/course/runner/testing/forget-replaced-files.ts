/**
 * Vitest loads this before every test file in a thread of `thread-pool.ts`.
 *
 * Vitest expects that no thread outlives a run, so a thread never asks twice for the text of a module. A used thread
 * must forget the files that a trial replaces. Otherwise, the trial would judge the text of an earlier run.
 */
import type { WorkerGlobalState } from 'vitest'

const { ctx, evaluatedModules } = Reflect.get(globalThis, '__vitest_worker__') as WorkerGlobalState
for (const path of ctx.invalidates ?? []) {
  for (const module of evaluatedModules.getModulesByFile(path) ?? []) evaluatedModules.invalidateModule(module)
}
