import { nextStep } from '#kubelet/pod-worker.ts'
import type { Demo } from '#testing/demo.ts'

const CHANGE_SECONDS = [0, 1, 2, 3, 4, 12]
const SYNC_SECONDS = 5

export const demo: Demo = {
  about:
    'A sync takes five seconds. The pod changes four times during the first one, and one more sync is enough for all four.',
  play(tell) {
    const state = { isSyncing: false, hasNews: false, failures: 0, resyncAfterMs: undefined }
    let endSecond: number | undefined
    for (let second = 0; second <= 20; second++) {
      const isChanged = CHANGE_SECONDS.includes(second)
      const hasEnded = second === endSecond
      if (!isChanged && !hasEnded) continue
      state.hasNews ||= isChanged
      state.isSyncing &&= !hasEnded
      const { action } = nextStep({ ...state })
      const event = isChanged ? 'the pod changes' : 'the sync ends'
      const withoutSync = state.isSyncing ? 'the sync goes on, and no second one begins' : 'the worker sleeps'
      tell(`${event}: ${action === 'sync' ? 'a sync begins' : withoutSync}`, second * 1000)
      if (action === 'sleep') continue
      Object.assign(state, { isSyncing: true, hasNews: false })
      endSecond = second + SYNC_SECONDS
    }
  },
}
