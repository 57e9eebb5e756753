/**
 * Stops the controllers if a mistake in lab 4 lets them create pods without end. The next save starts them again.
 *
 * Guarantee: they are stopped only if the loaded code fails its tests, and the pods have kept growing under that code.
 */
import { paint } from '#course/terminal/stdout-paint.ts'
import type { Pod } from '#kit/api/objects.ts'
import type { LoadedLab } from './loaded-lab.ts'
import { MANY_PODS } from './pod-limit.ts'
import type { Screen } from './screen.ts'

export const CONTROLLERS_LAB = 4
export const CONTROLLERS = 'kube-controller-manager'

export interface Controllers {
  /** Each load makes a new one. Undefined while a load is under way. */
  loaded(): LoadedLab | undefined
  /** Returns false if they do not run. */
  stopUntilNextLoad(): boolean
}

/** A repair may create a few pods before it cleans up. So the number must rise this often, and by this much. */
const MIN_RISES = 3
const MIN_GROWTH = 10

/** Returns a function that must be called with all pods at regular times. */
export function createRunawayGuard(controllers: Controllers, screen: Screen): (pods: readonly Pod[]) => Promise<void> {
  let code: LoadedLab | undefined
  let keepsGrowing = createGrowthCheck()
  let isRunaway = false
  let count = 0
  return async (pods) => {
    if (controllers.loaded() !== code) {
      code = controllers.loaded()
      keepsGrowing = createGrowthCheck()
    }
    count = pods.length
    const staying = pods.filter(({ metadata }) => !metadata?.deletionTimestamp)
    isRunaway = keepsGrowing(staying.length) && count > MANY_PODS
    const judged = code
    if (!isRunaway || !(await judged?.hasMistake())) return
    // The tests take time. Meanwhile, the learner may have saved a repair, or the growth may have ended.
    if (!isRunaway || controllers.loaded() !== judged || !controllers.stopUntilNextLoad()) return
    screen.pin(
      CONTROLLERS,
      `${paint.bad(`${CONTROLLERS} is stopped until your next save.`)}\n` +
        `    Your code of lab ${CONTROLLERS_LAB} fails its tests, and the cluster has grown to ${count} pods with it.\n` +
        `    To see the mistake: npm run lab ${CONTROLLERS_LAB}`,
    )
  }
}

/** Returns a function that says whether this number is the newest of several records in a row. */
function createGrowthCheck(): (count: number) => boolean {
  let lowest = Number.POSITIVE_INFINITY
  let highest = 0
  let rises = 0
  return (count) => {
    if (count < lowest) {
      lowest = count
      highest = count
      rises = 0
    }
    if (count <= highest) return false
    highest = count
    rises++
    return rises >= MIN_RISES && count - lowest >= MIN_GROWTH
  }
}
