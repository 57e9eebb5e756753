/**
 * The decisions of one shop lesson: whose files run the cluster, what a command does to the manifest, and what goes into
 * the record. The page and the terminal draw, and set the pace of time.
 */
import type { Sample } from '#shop/traffic.ts'
import type { SavedTexts } from '#simulation/terminal/shared-files.ts'
import type { Workplace } from '../../engine/lesson-file.ts'
import { withWorkTime } from '../../engine/progress.ts'
import { type LessonRecord, lessonRecordOf } from '../../engine/record.ts'
import type { CommandEnd, ComponentFile, ShopToPlay } from '../serve-shop.ts'
import type { ShopView } from '../view.ts'
import { rehearseInIsolation } from './find-cause.ts'
import { RunningShop, type ShopScreen } from './running-shop.ts'
import type { StartShop } from './shop-lesson.ts'
import { nameFiles } from './shop-words.ts'

/** A browser, or a folder and its terminal. */
export interface ShopWorkplace extends ShopScreen, Pick<Workplace, 'readRecords' | 'changeRecord'> {
  readonly start: StartShop
  /** The learner's files that can carry a shop, as they are now. */
  readFiles(): readonly ComponentFile[]
  readManifest(): string
  /** A command has written to the file. */
  replaceManifest(text: string): void
  /** After a command, the cluster has this text of the file. */
  markApplied?(text: string): void
}

export class ShopFlow {
  readonly #lesson: Omit<ShopToPlay, 'files'>
  readonly #place: ShopWorkplace
  #shop: RunningShop | undefined

  constructor(lesson: Omit<ShopToPlay, 'files'>, place: ShopWorkplace) {
    this.#lesson = lesson
    this.#place = place
  }

  /** The cluster that was opened last. */
  get shop(): RunningShop {
    return this.#shop!
  }

  /** Starts a new cluster. It reads the learner's files anew, so that a file that was fixed meanwhile counts. */
  open(files = this.#place.readFiles()): void {
    this.#shop?.close()
    this.#shop = new RunningShop(this.#place.start, { ...this.#lesson, files }, this.#place)
  }

  /** Starts a new cluster without the files that the obstacle names. Returns a sentence that says so. */
  useOurs(): string {
    const replaced = this.shop.obstacle?.files ?? []
    this.open(this.shop.files.filter((file) => !replaced.includes(file)))
    return `The cluster starts again, with our code instead of ${nameFiles(replaced)}. Your code is unchanged.`
  }

  /** Lets time pass, and records a lesson whose goals are reached. */
  async pass(ms: number): Promise<ShopView | undefined> {
    const view = await this.shop.pass(ms)
    if (view?.isDone && !this.record().passed) this.#noteWork({ passed: true })
    return view
  }

  /**
   * Resolves with the exit code. A command ends only while time passes.
   *
   * @param files what `saveFiles` has saved, also in earlier clusters
   */
  async run(script: string, files?: SavedTexts): Promise<number> {
    this.#noteWork({})
    const sent = this.#place.readManifest()
    const end = await this.shop.ask<CommandEnd>({ do: 'run', script, manifest: sent, files })
    const { exitCode, manifest, isApplied } = end
    if (manifest !== sent) this.#place.replaceManifest(manifest)
    if (isApplied) this.#place.markApplied?.(manifest)
    return exitCode
  }

  /** The visits of our answer with earlier code. Their times count from the fault. */
  async playBefore(file: ComponentFile): Promise<readonly Sample[]> {
    const { visits } = await rehearseInIsolation(this.#place.start, { ...this.#lesson, files: [file] })
    return visits
  }

  record(): LessonRecord {
    return lessonRecordOf(this.#place.readRecords()[this.#lesson.id])
  }

  /** Returns how many hints are shown now. @param count how many the lesson has */
  showHint(count: number): number {
    const hints = Math.min(count, this.record().hints + 1)
    this.#noteWork({ hints })
    return hints
  }

  showAnswer(): void {
    this.#noteWork({ sawLines: true })
  }

  #noteWork(change: Partial<LessonRecord>): void {
    const { id } = this.#lesson
    this.#place.changeRecord(id, withWorkTime(this.#place.readRecords(), id, change))
  }
}
