/** The program of a Worker: a promise is rejected in the last moment of a run, and nobody handles it. */
import { afterOtherEvents } from '#simulation/event-loop.ts'
import { withUnhandledRejections } from '#simulation/unhandled-rejections.ts'

/** Returns in how many runs the rejection was noticed. Each run has one event more than the previous one. */
export async function run(runs: number): Promise<number> {
  let noticed = 0
  for (let events = 0; events < runs; events++) {
    const error = new Error(`rejected after ${events} events`)
    const play = async () => {
      for (let event = 0; event < events; event++) await afterOtherEvents()
      void Promise.reject(error)
    }
    await withUnhandledRejections(play, (reason) => {
      if (reason === error) noticed++
    })
  }
  return noticed
}
