/**
 * A shop lesson in a terminal. The learner edits the manifest in their editor, and types commands into the kit's shell.
 *
 * The cluster's time passes only after a line that they type, so nothing is printed while they are typing.
 */

import type { Completion } from '#simulation/terminal/complete.ts'
import { applyChanges } from '#simulation/terminal/shared-files.ts'
import { isComplete } from '#simulation/terminal/shell/parse.ts'
import type { Chapter } from '../engine/lesson.ts'
import { changeRecord, readRecords } from '../engine/record-file.ts'
import { EXERCISES } from '../shop/exercises/list.ts'
import { checkpointFile } from '../shop/flow/checkpoint-file.ts'
import { ShopFlow } from '../shop/flow/shop-flow.ts'
import { type ShopLesson, SILENT_SECONDS } from '../shop/flow/shop-lesson.ts'
import { describeAnswer, describeComponents, describeStandIn } from '../shop/flow/shop-words.ts'
import type { ShopView } from '../shop/view.ts'
import type { Inputs } from './inputs.ts'
import { printHeading, printText } from './lesson-screen.ts'
import { type ManifestFile, openManifest, readFilesToRun } from './shop-files.ts'
import { printChart, printGoals, printNews, printObstacle, printStatus } from './shop-screen.ts'
import { processStarter } from './start-process.ts'
import type { TakenLesson } from './take-lesson.ts'

/** After a command, the components get this long to act on it. */
const AFTER_COMMAND_MS = 5_000
/** For an empty line, and between two reports of a fault. */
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
  readonly #flow: ShopFlow
  /** What commands have written beside the manifest. It stays when the cluster starts again. */
  readonly #files = new Map<string, string>()
  #view: ShopView | undefined

  constructor(terminal: ShopTerminal, chapter: Chapter, lesson: ShopLesson) {
    const { root, chapters } = terminal
    this.#terminal = terminal
    this.#chapter = chapter
    this.#lesson = lesson
    this.#manifest = openManifest(root, lesson.id)
    this.#flow = new ShopFlow(
      { id: lesson.id, part: chapter.part },
      {
        start: processStarter(root, 'shop-program.ts', SILENT_SECONDS),
        readFiles: () => readFilesToRun(root, chapters, chapter),
        readManifest: this.#manifest.read,
        replaceManifest: (text) => printText(this.#manifest.write(text)),
        readRecords: () => readRecords(root),
        changeRecord: (id, change) => changeRecord(root, id, change),
        write: (text) => process.stdout.write(text),
        showObstacle: printObstacle,
        saveFiles: (changes) => applyChanges(changes, this.#files),
      },
    )
  }

  async take(): Promise<TakenLesson> {
    printHeading(this.#chapter, this.#lesson)
    this.#flow.open()
    this.#printLesson()
    try {
      await this.#showNewCluster()
      for (;;) {
        const line = await this.#readLine()
        const hasPassed = this.#view?.isDone ?? false
        if (line === undefined || ['q', 'quit', 'exit'].includes(line)) return { leave: 'quit', hasPassed }
        if (['n', 'next'].includes(line) || (line === '' && hasPassed)) return { leave: 'next', hasPassed }
        await this.#obey(line)
      }
    } finally {
      this.#flow.shop.close()
    }
  }

  #printLesson(): void {
    const standIn = describeStandIn(this.#flow.shop.files, this.#chapter.id)
    if (standIn) printText(standIn)
    printText(this.#lesson.situation)
    printText(this.#manifest.describe())
    printText(HOW_TO_TYPE)
  }

  async #showNewCluster(): Promise<void> {
    const { shop } = this.#flow
    this.#view = undefined
    printText(describeComponents(shop.files))
    await shop.rehearsed
    if (shop.isRunning || !shop.obstacle) await this.#letTimePass(AFTER_COMMAND_MS)
  }

  async #readLine(): Promise<string | undefined> {
    const complete = (line: string) => this.#flow.shop.ask<Completion>({ do: 'complete', line })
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
    const { goals, answer, manifest } = EXERCISES[id]!
    if (['h', 'hint'].includes(line)) {
      const shown = hints.slice(0, this.#flow.showHint(hints.length))
      for (const [at, hint] of shown.entries()) printText(`**Hint ${at + 1} of ${hints.length}.** ${hint}`)
    } else if (line === 'answer') {
      this.#flow.showAnswer()
      printText(describeAnswer(answer, manifest))
    } else if (line === 'text') {
      this.#printLesson()
      printGoals(goals, this.#view?.reached ?? 0, this.#view?.missing)
    } else if (line === 'again') {
      printText(this.#manifest.reset())
      this.#flow.open()
      await this.#showNewCluster()
    } else if (line === 'ours' && this.#flow.shop.obstacle?.files.length) {
      printText(this.#flow.useOurs())
      await this.#showNewCluster()
    } else {
      await (line === '' ? this.#letTimePass(WAIT_MS) : this.#runCommand(line))
    }
  }

  async #runCommand(script: string): Promise<void> {
    let hasEnded = false
    const end = () => {
      hasEnded = true
    }
    // If the cluster has stopped, the next pass says why.
    this.#flow.run(script, Object.fromEntries(this.#files)).then(end, end)
    const views: ShopView[] = []
    while (!hasEnded) {
      const view = await this.#flow.pass(PASS_MS)
      if (!view || view.halt) return
      views.push(view)
      if (views.length * PASS_MS !== COMMAND_LIMIT_MS) continue
      this.#flow.shop.ask({ do: 'interrupt' }).catch(end)
      printText('A simulated minute has passed, so the command is interrupted, as with Ctrl-C.')
    }
    await this.#letTimePass(AFTER_COMMAND_MS, views)
  }

  /** It goes on for as long as a fault lasts. @param earlier views that are not printed yet */
  async #letTimePass(ms: number, earlier: readonly ShopView[] = []): Promise<void> {
    const views = [...earlier]
    let printed = 0
    do {
      const view = await this.#flow.pass(printed === 0 ? ms : WAIT_MS)
      if (!view || view.halt) return
      views.push(view)
      printNews(views.slice(printed))
      printStatus(view)
      printed = views.length
    } while (views.at(-1)!.isInFault)
    await this.#compareWithBefore(views)
    this.#conclude(views.at(-1)!)
  }

  async #compareWithBefore(views: readonly ShopView[]): Promise<void> {
    const { before } = this.#lesson
    const [fault] = views.flatMap(({ announcements }) => announcements)
    const file = fault && checkpointFile(this.#terminal.root, this.#chapter, before?.checkpoint)
    if (!before || !file) return
    const now = views.flatMap(({ visits }) => visits).map((visit) => ({ ...visit, atMs: visit.atMs - fault.atMs }))
    const earlier = await this.#flow.playBefore(file)
    printChart({ [`before: ${before.label}`]: earlier, 'your cluster now': now }, now.at(-1)!.atMs)
  }

  #conclude(view: ShopView): void {
    const before = this.#view
    this.#view = view
    const hasTicked = view.reached > (before?.reached ?? 0)
    if (!before || hasTicked || (view.missing && view.missing !== before.missing))
      printGoals(EXERCISES[this.#lesson.id]!.goals, view.reached, view.missing)
    if (hasTicked && view.isDone) printText(`${this.#lesson.afterwards}\n\nPress Enter to go on, or keep playing.`)
  }
}
