/**
 * A shop lesson in a terminal. The learner edits the manifest in their editor, and types commands into the kit's shell.
 *
 * The cluster's time passes only after a line that they type, so nothing is printed while they are typing.
 */
import { EXERCISES } from '#shop/exercises/list.ts'
import type { FileToSeat, ShopToPlay } from '#shop/serve-shop.ts'
import type { ShopView, Visit } from '#shop/view.ts'
import type { Completion } from '#simulation/terminal/complete.ts'
import { isComplete } from '#simulation/terminal/shell/parse.ts'
import type { Chapter } from '../lesson.ts'
import { workedNow } from '../progress.ts'
import type { LessonRecord } from '../record.ts'
import { changeRecord, readRecord, readRecords } from '../record-file.ts'
import { checkpointToSeat } from '../shop/checkpoint-to-seat.ts'
import { findCause, rehearseApart } from '../shop/find-cause.ts'
import { ShopConnection, type StartShop } from '../shop/shop-connection.ts'
import type { ShopLesson } from '../shop/shop-lesson.ts'
import { type Blame, blameOf, describeAnswer, describeSeats, nameFiles } from '../shop/shop-words.ts'
import type { Inputs } from './inputs.ts'
import { printHeading, printText } from './lesson-screen.ts'
import { type ManifestFile, openManifest, readFilesToSeat } from './shop-files.ts'
import { printBlame, printChart, printGoals, printNews, printStatus } from './shop-screen.ts'
import { shopStarter } from './start-shop.ts'
import type { TakenLesson } from './take-lesson.ts'

/** After a command, the components get this long to act on it. */
const AFTER_COMMAND_MS = 5_000
/** For an empty line, and between two reports of a trouble. */
const WAIT_MS = 10_000
/** A command that waits, such as `kubectl get pods -w`, is interrupted after this long. */
const COMMAND_LIMIT_MS = 60_000
const PASS_MS = 200

const HOW_TO_TYPE =
  'Type a command, or one of these words: `hint`, `answer`, `text` (show the lesson again), `again` (start again), ' +
  '`next` and `quit`. An empty line lets ten seconds pass.'

export interface ShopTerminal {
  readonly root: string
  readonly inputs: Inputs
  readonly chapters: readonly Chapter[]
}

export function takeShopLesson(terminal: ShopTerminal, chapter: Chapter, lesson: ShopLesson): Promise<TakenLesson> {
  return new ShopInTerminal(terminal, chapter, lesson).take()
}

class ShopInTerminal {
  readonly #terminal: ShopTerminal
  readonly #chapter: Chapter
  readonly #lesson: ShopLesson
  readonly #manifest: ManifestFile
  readonly #start: StartShop
  #files: readonly FileToSeat[] = []
  #connection: ShopConnection | undefined
  #view: ShopView | undefined
  #blame: Blame | undefined

  constructor(terminal: ShopTerminal, chapter: Chapter, lesson: ShopLesson) {
    this.#terminal = terminal
    this.#chapter = chapter
    this.#lesson = lesson
    this.#manifest = openManifest(terminal.root, lesson.id)
    this.#start = shopStarter(terminal.root)
  }

  async take(): Promise<TakenLesson> {
    printHeading(this.#chapter, this.#lesson)
    this.#printLesson()
    try {
      await this.#open(this.#ownFiles())
      for (;;) {
        const line = await this.#readLine()
        const hasPassed = this.#isDone
        if (line === undefined || ['q', 'quit', 'exit'].includes(line)) return { leave: 'quit', hasPassed }
        if (['n', 'next'].includes(line) || (line === '' && hasPassed)) return { leave: 'next', hasPassed }
        await this.#obey(line)
      }
    } finally {
      this.#connection?.end()
    }
  }

  get #isDone(): boolean {
    return this.#view?.reached === EXERCISES[this.#lesson.id]!.goals.length
  }

  get #shop(): ShopToPlay {
    return { id: this.#lesson.id, part: this.#chapter.part, files: this.#files }
  }

  #printLesson(): void {
    printText(this.#lesson.situation)
    printText(this.#manifest.describe())
    printText(HOW_TO_TYPE)
  }

  /** They are read at each start, so that a file that was fixed meanwhile counts. */
  #ownFiles(): FileToSeat[] {
    return readFilesToSeat(this.#terminal.root, this.#terminal.chapters, this.#chapter)
  }

  async #open(files: readonly FileToSeat[]): Promise<void> {
    this.#files = files
    this.#connection?.end()
    this.#connection = new ShopConnection(this.#start, (text) => process.stdout.write(text))
    this.#blame = undefined
    printText(describeSeats(this.#files))
    const opened = this.#connection.ask<ShopView>({ do: 'open', ...this.#shop }).catch(() => undefined)
    const cause = await findCause(this.#start, this.#shop)
    const isOpen = (await opened) !== undefined
    this.#view = undefined
    if (cause) this.#tell(cause)
    if (isOpen || !cause) await this.#guarded(() => this.#letTimePass(AFTER_COMMAND_MS))
  }

  async #readLine(): Promise<string | undefined> {
    const complete = (line: string) => this.#connection!.ask<Completion>({ do: 'complete', line })
    process.stdout.write('\n')
    let script = await this.#terminal.inputs.prompt('$ ', complete)
    while (script !== undefined && !isComplete(script)) {
      const more = await this.#terminal.inputs.prompt('> ', complete)
      script = more === undefined ? undefined : `${script}\n${more}`
    }
    return script?.trim()
  }

  async #obey(line: string): Promise<void> {
    const { id, hints } = this.#lesson
    if (['h', 'hint'].includes(line)) {
      const count = Math.min(hints.length, readRecord(this.#terminal.root, id).hints + 1)
      this.#note({ hints: count })
      for (const [at, hint] of hints.slice(0, count).entries())
        printText(`**Hint ${at + 1} of ${hints.length}.** ${hint}`)
    } else if (line === 'answer') {
      this.#note({ sawLines: true })
      printText(describeAnswer(EXERCISES[id]!.answer, EXERCISES[id]!.manifest))
    } else if (line === 'text') {
      this.#printLesson()
      printGoals(EXERCISES[id]!.goals, this.#view?.reached ?? 0, this.#view?.missing)
    } else if (line === 'again') {
      printText(this.#manifest.reset())
      await this.#open(this.#ownFiles())
    } else if (line === 'ours' && this.#blame?.files.length) {
      const replaced = this.#blame.files
      printText(`The cluster starts again, with ours in the place of ${nameFiles(replaced)}. Your code is unchanged.`)
      await this.#open(this.#files.filter((file) => !replaced.includes(file)))
    } else {
      await this.#guarded(() => (line === '' ? this.#letTimePass(WAIT_MS) : this.#runCommand(line)))
    }
  }

  async #runCommand(script: string): Promise<void> {
    if (!this.#isDone) this.#note({ workedAt: workedNow(readRecords(this.#terminal.root)) })
    const sent = this.#manifest.read()
    let hasEnded = false
    const command = this.#connection!.run(script, sent).finally(() => {
      hasEnded = true
    })
    // If the cluster ends, the next pass says why.
    command.catch(() => {})
    const views: ShopView[] = []
    while (!hasEnded && !views.at(-1)?.halt) {
      views.push(await this.#pass(PASS_MS))
      if (views.length * PASS_MS !== COMMAND_LIMIT_MS) continue
      await this.#connection!.ask({ do: 'interrupt' })
      printText('A simulated minute has passed, so the command is interrupted, as with Ctrl-C.')
    }
    const { manifest } = hasEnded ? await command : { manifest: sent }
    if (manifest !== sent) printText(this.#manifest.write(manifest))
    await this.#letTimePass(AFTER_COMMAND_MS, views)
  }

  /** It goes on for as long as a trouble lasts. @param earlier views that are not printed yet */
  async #letTimePass(ms: number, earlier: readonly ShopView[] = []): Promise<void> {
    const views = [...earlier, await this.#pass(ms)]
    this.#show(views)
    while (views.at(-1)!.isInTrouble && !views.at(-1)!.halt) {
      views.push(await this.#pass(WAIT_MS))
      this.#show(views.slice(-1))
    }
    const troubleMs = views.flatMap(({ announcements }) => announcements)[0]?.atMs
    if (troubleMs !== undefined)
      await this.#compare(
        views.flatMap(({ visits }) => visits),
        troubleMs,
      )
    this.#conclude(views.at(-1)!)
  }

  #pass(ms: number): Promise<ShopView> {
    return this.#connection!.ask<ShopView>({ do: 'pass', ms })
  }

  #show(views: readonly ShopView[]): void {
    printNews(views)
    printStatus(views.at(-1)!)
  }

  async #compare(visits: readonly Visit[], troubleMs: number): Promise<void> {
    const { before } = this.#lesson
    const file = checkpointToSeat(this.#terminal.root, this.#chapter, before?.checkpoint)
    if (!before || !file) return
    const rehearsal = await rehearseApart(this.#start, { ...this.#shop, files: [file] })
    const now = visits.map((visit) => ({ ...visit, atMs: visit.atMs - troubleMs }))
    printChart({ [`before: ${before.label}`]: rehearsal.visits, 'your cluster now': now }, now.at(-1)!.atMs)
  }

  #conclude(view: ShopView): void {
    const { goals } = EXERCISES[this.#lesson.id]!
    const before = this.#view
    this.#view = view
    const blame = blameOf(view, this.#files)
    if (blame && (view.halt || !this.#blame)) this.#tell(view.halt?.isByUser ? blame : (this.#blame ?? blame))
    const hasTicked = view.reached > (before?.reached ?? 0)
    if (!before || hasTicked || (view.missing && view.missing !== before.missing))
      printGoals(goals, view.reached, view.missing)
    if (!hasTicked || !this.#isDone) return
    this.#note({ passed: true })
    printText(`${this.#lesson.afterwards}\n\nPress Enter to go on, or keep playing.`)
  }

  async #guarded(action: () => Promise<void>): Promise<void> {
    try {
      await action()
    } catch (error) {
      this.#tell(this.#blame ?? { text: `The cluster does not run. ${(error as Error).message}`, files: this.#files })
    }
  }

  #tell(blame: Blame): void {
    this.#blame = blame
    printBlame(blame)
  }

  #note(change: Partial<LessonRecord>): void {
    changeRecord(this.#terminal.root, this.#lesson.id, change)
  }
}
