/**
 * Stops the controllers if a mistake in lab 4 lets them create pods without end. The next save starts them again.
 *
 * Guarantee: they are stopped only if the pods have kept growing under the loaded code, and that code fails its tests
 * or cannot be tested.
 */
import { paint } from '#course/terminal/stdout-paint.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { LoadedLab, Verdict } from './loaded-lab.ts'
import { MANY_PODS } from './pod-limit.ts'
import type { Screen } from './screen.ts'

export const CONTROLLERS_LAB = 4
export const CONTROLLERS = 'kube-controller-manager'

export interface Controllers {
  /** Each load makes a new one. Undefined while a load is under way. */
  loaded(): Pick<LoadedLab, 'verdict'> | undefined
  /** Starts the tests of the loaded code. */
  test(): void
  /** Returns false if they do not run. */
  stopUntilNextSave(): boolean
}

/** How the number of pods has developed under the loaded code. Terminating pods do not count. */
interface Growth {
  readonly lowest: number
  /** The highest number since the lowest. */
  readonly highest: number
  /** How often `highest` has risen. */
  readonly rises: number
  /** It has risen with the latest count. */
  readonly isRising: boolean
}

const NO_GROWTH: Growth = { lowest: Number.POSITIVE_INFINITY, highest: 0, rises: 0, isRising: false }
/** A repair may create a few pods before it cleans up. So the number must rise this often, and by this much. */
const MIN_RISES = 3
const MIN_GROWTH = 10

export function decide(growth: Growth, allPods: number, verdict: Verdict): 'nothing' | 'test' | 'stop' {
  const keepsGrowing = growth.isRising && growth.rises >= MIN_RISES && growth.highest - growth.lowest >= MIN_GROWTH
  if (!keepsGrowing || allPods <= MANY_PODS) return 'nothing'
  switch (verdict) {
    case 'untested':
      return 'test'
    case 'testing':
    case 'right':
      return 'nothing'
    case 'wrong':
    case 'untestable':
      return 'stop'
  }
}

/** Returns a function that must be called with all pods at regular times. */
export function createRunawayGuard(controllers: Controllers, screen: Screen): (pods: readonly Pod[]) => void {
  let counted: { readonly code?: object; readonly growth: Growth } = { growth: NO_GROWTH }
  return (pods) => {
    const code = controllers.loaded()
    if (!code) return
    const staying = pods.filter(({ metadata }) => !metadata?.deletionTimestamp)
    const growth = withCount(counted.code === code ? counted.growth : NO_GROWTH, staying.length)
    counted = { code, growth }
    const decision = decide(growth, pods.length, code.verdict)
    if (decision === 'test') controllers.test()
    if (decision === 'stop' && controllers.stopUntilNextSave())
      screen.pin(CONTROLLERS, describeStop(code.verdict, pods.length))
  }
}

function withCount(growth: Growth, count: number): Growth {
  if (count < growth.lowest) return { lowest: count, highest: count, rises: 0, isRising: false }
  if (count <= growth.highest) return { ...growth, isRising: false }
  return { lowest: growth.lowest, highest: count, rises: growth.rises + 1, isRising: true }
}

function describeStop(verdict: Verdict, pods: number): string {
  const problem = verdict === 'wrong' ? 'fails its tests' : 'cannot be tested at the moment'
  return [
    paint.bad(`${CONTROLLERS} is stopped until your next save.`),
    `    Your code of lab ${CONTROLLERS_LAB} ${problem}, and the cluster has grown to ${pods} pods with it.`,
    `    To see why: npm run lab ${CONTROLLERS_LAB}`,
  ].join('\n')
}
