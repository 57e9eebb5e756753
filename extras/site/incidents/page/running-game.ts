/**
 * Keeps the cluster on the screen and the saved game the same. The saved game is the one source: the cluster writes its
 * moves there, and starts again from there if another tab, an opened file or an earlier version has changed them.
 */
import { rulesAfterReset } from '#incidents/hand-in.ts'
import type { Incident } from '#incidents/incident.ts'
import { type ClusterWork, isSameWork } from '../../saved-work/cluster-work.ts'
import { type Game, readGame, saveMoves } from '../../saved-work/page/saved-game.ts'
import { onStorageChange } from '../../saved-work/page/storage.ts'
import { type GameMoves, movesOf } from '../../saved-work/parse-game.ts'

export interface GameScreen {
  start(moves: GameMoves): void
  note(sentence: string): void
}

/** A script in another tab may make many changes, and each start takes seconds. */
const FOLLOW_AFTER_MS = 300
const KEPT = 'Your previous moves are kept under "Earlier versions".'

export class RunningGame {
  readonly #game: Game
  readonly #screen: GameScreen
  /** What the cluster on the screen has played. It is undefined until the first start. */
  #played: GameMoves | undefined
  #followTimer: number | undefined

  constructor(game: Game, screen: GameScreen) {
    this.#game = game
    this.#screen = screen
    const followSoon = () => {
      clearTimeout(this.#followTimer)
      this.#followTimer = window.setTimeout(() => document.hidden || this.follow(), FOLLOW_AFTER_MS)
    }
    onStorageChange(followSoon)
    document.addEventListener('visibilitychange', () => document.hidden || this.follow())
  }

  get played(): GameMoves {
    return this.#played ?? this.#saved()
  }

  /** Starts the cluster with the saved moves. */
  start(): void {
    this.#played = this.#saved()
    this.#screen.start(this.#played)
  }

  startAgain(incident: Pick<Incident, 'kind'>): void {
    this.replace({ moves: [], rules: rulesAfterReset(incident, this.played.rules) }, 'The incident starts again.')
  }

  replace(moves: GameMoves, sentence: string): void {
    this.#screen.note(saveMoves(this.#game, moves) ? `${sentence} ${KEPT}` : sentence)
    if (this.#played) this.start()
  }

  /** Starts again if the saved moves are no longer those of this cluster. */
  follow(): void {
    if (!this.#played || isSameWork(this.#played, this.#saved())) return
    this.#screen.note('This incident has changed in another tab. The cluster continues from there.')
    this.start()
  }

  saveProgress({ moves }: ClusterWork, kitVersion: string | undefined): void {
    const before = this.played
    const now = { moves, rules: before.rules, kitVersion }
    // A tab in which only time has passed must not take back what another one has done.
    if (isSameWork(before, now) && !isSameWork(before, this.#saved())) return
    this.#played = now
    if (saveMoves(this.#game, now)) this.#screen.note(KEPT)
  }

  #saved(): GameMoves {
    return movesOf(readGame(this.#game))
  }
}
