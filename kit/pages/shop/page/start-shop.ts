/** Starts a Worker that runs a shop. An endless loop in there does not stop the page. */
import type { StartShop } from '#course/lessons/shop/shop-connection.ts'
import type { ShopSign } from '#shop/serve-shop.ts'
import { startProgram } from '../../editor/page/start-worker.ts'

const SILENT_SECONDS = 10

export const startShop: StartShop = (onSign, onEnd) => {
  const worker = startProgram<void, ShopSign>({
    chunks: ['cluster', 'shop'],
    moved: {},
    program: 'kit/pages/shop/run-shop.ts',
    input: undefined,
    onSign,
  })
  worker.result.catch((error: Error) => onEnd(error.message))
  return {
    silentSeconds: SILENT_SECONDS,
    end: worker.end,
    ask: (request) => worker.result.then(() => worker.ask(request)),
  }
}
