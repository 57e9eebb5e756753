import { Workqueue } from '#controllers/workqueue.ts'
import type { Demo } from '#testing/demo.ts'

export const demo: Demo = {
  about:
    'A hundred events about one object cost one reconcile. A change during it is not lost. After failures, the pauses double.',
  play(tell) {
    const queue = new Workqueue()
    for (let event = 0; event < 100; event++) queue.add('default/web')
    tell(`default/web is added 100 times. The length of the queue is ${queue.length}.`)
    tell(`Worker 1 takes ${queue.take(0)}.`)
    queue.add('default/web')
    tell(`The object changes again. Worker 2 takes ${queue.take(0) ?? 'nothing'}.`)
    queue.done('default/web')
    tell(`Worker 1 is done. The length of the queue is ${queue.length}.`)
    let nowMs = 0
    for (let attempt = 1; attempt <= 20; attempt++) {
      const key = queue.take(nowMs)!
      const delayMs = queue.addRateLimited(key, nowMs)
      queue.done(key)
      if (attempt <= 4 || attempt % 4 === 0) tell(`Attempt ${attempt} fails. The next one comes after ${delayMs} ms.`)
      nowMs += delayMs
    }
    queue.forget('default/web')
    tell(`After a success, the next failure costs ${queue.addRateLimited('default/web', nowMs)} ms.`)
  },
}
