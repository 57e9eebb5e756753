/** One cluster of a shop lesson, from its start until it is stopped or replaced, and what stands in the learner's way there. */

import type { FileChange } from '#simulation/terminal/shared-files.ts'
import { Connection } from '../../engine/connection.ts'
import type { ShopRequest, ShopSign, ShopToPlay } from '../serve-shop.ts'
import type { ShopView } from '../view.ts'
import { findCause } from './find-cause.ts'
import type { StartShop } from './shop-lesson.ts'
import { type Obstacle, obstacleOf } from './shop-words.ts'

export interface ShopScreen {
  /** For the output of commands. */
  write(text: string, stream: 'stdout' | 'stderr'): void
  showObstacle(obstacle: Obstacle): void
  /** A command has changed other files than the manifest. */
  saveFiles(changes: readonly FileChange[]): void
}

export class RunningShop {
  readonly files: ShopToPlay['files']
  /** Resolves when our answer has been tried with these files. */
  readonly rehearsed: Promise<void>
  /** The one that was shown last. */
  obstacle: Obstacle | undefined
  readonly #screen: ShopScreen
  readonly #connection: Connection<ShopRequest, ShopSign>
  readonly #opened: Promise<void>
  /** What the rehearsal has found. It names the file, which the running cluster may not be able to. */
  #cause: Obstacle | undefined
  #hasRun = false
  #isClosed = false

  constructor(start: StartShop, shop: ShopToPlay, screen: ShopScreen) {
    this.files = shop.files
    this.#screen = screen
    this.#connection = new Connection(start, (sign) => {
      if ('output' in sign) screen.write(sign.output, sign.stream)
      if ('fileChanges' in sign) screen.saveFiles(sign.fileChanges)
    })
    this.#opened = this.#connection.ask({ do: 'open', ...shop })
    this.rehearsed = this.#rehearse(start, shop)
  }

  get isRunning(): boolean {
    return !this.#connection.hasEnded
  }

  /** A question that comes while the cluster starts waits for it. */
  async ask<Answer = void>(request: ShopRequest): Promise<Answer> {
    await this.#opened
    return this.#connection.ask(request)
  }

  /** Lets time pass. Resolves with undefined if the cluster does not run any more, and shows why. */
  async pass(ms: number): Promise<ShopView | undefined> {
    try {
      const view = await this.ask<ShopView>({ do: 'pass', ms })
      this.#hasRun = true
      const seen = obstacleOf(view, this.files)
      if (seen && (view.halt || !this.obstacle)) this.#show(view.halt?.isByUser ? seen : (this.#cause ?? seen))
      if (view.halt) this.#connection.end(new Error('The cluster was stopped.'))
      return view
    } catch (error) {
      // A cluster that has never run may have failed to load. Only the rehearsal can blame a file for that.
      const seen = {
        text: `The cluster does not run. ${(error as Error).message}`,
        files: this.#hasRun ? this.files : [],
      }
      this.#show(this.obstacle ?? seen)
      return undefined
    }
  }

  close(): void {
    this.#isClosed = true
    this.#connection.end()
  }

  /** It waits for the cluster, so that the two do not slow each other down. */
  async #rehearse(start: StartShop, shop: ShopToPlay): Promise<void> {
    await this.#opened.catch((error: Error) => this.#connection.end(error))
    this.#cause = this.#isClosed ? undefined : await findCause(start, shop)
    if (this.#cause) this.#show(this.#cause)
  }

  #show(obstacle: Obstacle): void {
    this.obstacle = obstacle
    if (!this.#isClosed) this.#screen.showObstacle(obstacle)
  }
}
