/** The program of the process in which the terminal runs a shop. Code that never comes back can be killed there. */
import { repositoryRoot } from '#kit/repository-root.ts'
import { type ShopRequest, type ShopSign, serveShop } from '#shop/serve-shop.ts'
import { createLoader } from '../load-in-node.ts'
import { loadToSeat } from '../shop/load-to-seat.ts'

export interface ShopQuestion {
  readonly question: number
  readonly request: ShopRequest
}

export type ShopMessage =
  | { readonly sign: ShopSign }
  | { readonly question: number; readonly answer?: unknown; readonly refusal?: string }

const tell = (message: ShopMessage) => process.send!(message)
const answerTo = serveShop({
  load: (file) => loadToSeat(file, createLoader(repositoryRoot, file.path)),
  say: (sign) => tell({ sign }),
})

process.on('message', ({ question, request }: ShopQuestion) => {
  answerTo(request).then(
    (answer) => tell({ question, answer }),
    (error: Error) => tell({ question, refusal: String(error?.message ?? error) }),
  )
})
// The learner's code may leave a promise or a real timer behind. What the cluster does counts.
process.on('unhandledRejection', () => {})
process.on('uncaughtException', () => {})
process.on('disconnect', () => process.exit())
