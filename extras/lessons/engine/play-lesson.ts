/**
 * Judges a component by the scenes of one lesson, and records the scene that the learner should watch.
 *
 * That is the lesson's own scene, unless it passes and another one fails. It runs wherever the scenes do: in Node, and
 * in a page.
 */

import type { Probe } from '#course/diagnostics/probe.ts'
import type { Remark } from '#course/diagnostics/remark.ts'
import { whatHappenedInstead } from '#course/diagnostics/what-happened.ts'
import { isNotImplemented } from '#kit/contracts/not-implemented.ts'
import { tellStory } from '#simulation/faults/story.ts'
import { Judge, type SimulatedTime } from '#simulation/judge/judge.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import { type FailedRun, shorten } from '#simulation/judge/shorten.ts'
import type { TimelineEntry } from '#simulation/judge/timeline.ts'
import { seeds } from '#simulators/random.ts'
import type { Lesson } from './lesson.ts'
import { lookOf, type Picture } from './picture.ts'

/** What a chapter's `chapter.ts` exports. `Exports` are those of the learner's file. */
export interface ChapterProgram<Exports = never, World = never> {
  /** The name of the function that the learner's file must export. */
  readonly entry: string
  /** All scenes of the chapter's step. */
  stepScenes(component: Exports): readonly Scene[]
  /** The scenes that only lessons use. */
  lessonScenes(component: Exports): readonly Scene[]
  /** @param world what the scene has given to `judge.follow` */
  draw(world: World, shows: readonly string[]): Picture
}

export interface Frame {
  readonly atMs: number
  readonly picture: Picture
  /** So many entries of the timeline have happened by then. */
  readonly eventCount: number
}

export interface Failure {
  readonly message: string
  /** The id of the box or chip that the message is about. */
  readonly aboutId?: string | undefined
  /** The error that the learner's code has thrown. */
  readonly thrown?: string | undefined
  /**
   * The lines of the learner's file that have sent the wrong write or thrown, the innermost first. A missing write has
   * none.
   */
  readonly lines: readonly number[]
  /** The lines are those of the thrown error. */
  readonly isThrownThere?: boolean
  /** If no line is to blame: what the code has done. */
  readonly instead?: readonly Remark[]
  /** In a random stage: the faults and changes that have led to it, a sentence for each. */
  readonly story?: readonly string[]
}

export interface LessonRun extends Pick<Scene, 'title' | 'scenario' | 'rule'> {
  /** Undefined if the lesson is passed. */
  readonly failure: Failure | undefined
  /** How many scenes the lesson demands. */
  readonly sceneCount: number
  readonly frames: readonly Frame[]
  readonly timeline: readonly TimelineEntry[]
  /** When a chapter's last lesson is passed: its scene with random faults, in which everything goes wrong at once. */
  readonly allFaults?: LessonRun
}

export interface Component {
  /** The exports of the learner's file. */
  readonly exports: Readonly<Record<string, unknown>>
  /** The lines of a stack that lie in the learner's file. */
  linesIn(stack: string): number[]
  /** There is one if the file was instrumented. */
  readonly probe?: Probe
}

/** With more frames, every second one is dropped. */
const MAX_FRAMES = 400
const MAX_TIMELINE_ENTRIES = 1_000
/** The learner's frames lie below those of the client. */
const STACK_DEPTH = 30

/** @param onScene is called before each run of a scene, as a sign of life */
export async function playLesson(
  program: ChapterProgram,
  lesson: Lesson,
  component: Component,
  onScene?: (title: string) => void,
): Promise<LessonRun> {
  if (typeof component.exports[program.entry] !== 'function') {
    throw new Error(`Your file must export the function ${program.entry}.`)
  }
  const [own, ...others] = demandedScenes(program, lesson, component)
  const record = async (scene: Scene, judge: Judge) => {
    onScene?.(scene.title)
    return { ...(await recordScene(program, lesson, component, scene, judge)), sceneCount: others.length + 1 }
  }
  const run = await record(own!, Judge.ofSeed(1))
  if (run.failure) return run
  for (const scene of own!.seeds ? [own!, ...others] : others) {
    const play = (judge: Judge) => {
      onScene?.(scene.title)
      return errorOf(scene, judge, component.probe)
    }
    const failed = await firstFailure(scene, play)
    if (!failed) continue
    const { judge } = await shorten(failed, play)
    return record(scene, judge.replayOf(judge.onlySteps))
  }
  const allFaults = lesson.isLast ? others.findLast((scene) => scene.seeds) : undefined
  return allFaults ? { ...run, allFaults: await record(allFaults, Judge.ofSeed(1)) } : run
}

/** Whether the scene fails with one of its seeds. */
export async function fails(scene: Scene): Promise<boolean> {
  return (await firstFailure(scene, (judge) => errorOf(scene, judge, undefined))) !== undefined
}

async function firstFailure(scene: Scene, play: (judge: Judge) => Promise<unknown>): Promise<FailedRun | undefined> {
  for (const seed of seeds(scene.seeds ?? 1)) {
    const judge = Judge.ofSeed(seed)
    const error = await play(judge)
    if (error) return { judge, error }
  }
  return undefined
}

export function findScene(program: ChapterProgram, component: Component, title: string): Scene {
  return sceneIn(allScenes(program, component), title)
}

function allScenes(program: ChapterProgram, { exports }: Component): Scene[] {
  return [...program.lessonScenes(exports as never), ...program.stepScenes(exports as never)]
}

function sceneIn(all: readonly Scene[], title: string): Scene {
  const scene = all.find((each) => each.title === title)
  if (!scene) throw new Error(`The chapter has no scene "${title}".`)
  return scene
}

/** @param file how stacks name the learner's file: the end of its path */
export function linesOfFile(file: string): Component['linesIn'] {
  return (stack) =>
    stack
      .split(file)
      .slice(1)
      .flatMap((after) => Number(/^(?:\?[^:]*)?:(\d+):\d+/.exec(after)?.[1]) || [])
}

/**
 * The lesson's own scene comes first. The last lesson goes on with the scenes of the step, and then with its others.
 * Random faults come last, because each other scene shows a mistake more clearly.
 */
function demandedScenes(program: ChapterProgram, lesson: Lesson, component: Component): Scene[] {
  const ofStep = lesson.isLast ? program.stepScenes(component.exports as never).map(({ title }) => title) : []
  const titles = new Set([lesson.scene, ...ofStep, ...lesson.alsoPasses])
  const all = allScenes(program, component)
  const scenes = [...titles].map((title) => sceneIn(all, title))
  return [...scenes.filter(({ isPlanned }) => !isPlanned), ...scenes.filter(({ isPlanned }) => isPlanned)]
}

async function recordScene(
  program: ChapterProgram,
  { shows }: Lesson,
  component: Component,
  scene: Scene,
  judge: Judge,
): Promise<Omit<LessonRun, 'sceneCount'>> {
  let frames: Frame[] = []
  let lastText = ''
  let lastWorld: SimulatedTime | undefined
  const drawFrame = (world: SimulatedTime) => {
    const picture = program.draw(world as never, shows)
    // Each event is worth a frame, even if the picture does not show it.
    const text = `${judge.timeline.entries.length} ${lookOf(picture)}`
    if (text === lastText) return
    lastText = text
    if (frames.length >= MAX_FRAMES) frames = frames.filter((_, at) => at % 2 === 0)
    frames.push({ atMs: judge.nowMs, picture, eventCount: judge.timeline.entries.length })
  }
  judge.onMoment = (world) => {
    lastWorld = world
    // To draw each of thousands of writes would take many seconds.
    const isSkipped = judge.activity.writesWithoutEnd && judge.nowMs < (frames.at(-1)?.atMs ?? 0) + 1_000
    if (!isSkipped) drawFrame(world)
  }
  Error.stackTraceLimit = Math.max(Error.stackTraceLimit ?? 0, STACK_DEPTH)
  const error = await errorOf(scene, judge, component.probe)
  // The last frame shows the end, also if nothing has changed for a while.
  if (frames.at(-1)?.atMs !== judge.nowMs) lastText = ''
  if (lastWorld) drawFrame(lastWorld)
  const { title, scenario, rule } = scene
  const timeline = judge.timeline.entries.slice(-MAX_TIMELINE_ENTRIES)
  const dropped = judge.timeline.entries.length - timeline.length
  frames = frames.map((frame) => ({ ...frame, eventCount: Math.max(0, frame.eventCount - dropped) }))
  return { title, scenario, rule, frames, timeline, failure: error && failureOf(judge, error, component) }
}

async function errorOf(scene: Scene, judge: Judge, probe: Probe | undefined): Promise<Error | undefined> {
  probe?.follow(judge)
  try {
    await judge.oversee(() => scene.play(judge))
    return undefined
  } catch (error) {
    return error instanceof Error ? error : new Error(String(error))
  }
}

function failureOf(judge: Judge, error: Error, component: Component): Failure {
  if (isNotImplemented(error)) return { message: 'Your file is still the stub.', lines: [] }
  const { problem, thrown } = judge
  const message = problem?.message ?? error.message
  const endlessLine = component.probe?.endlessLine
  if (endlessLine !== undefined) return { message, lines: [endlessLine] }
  const stack = problem?.caller ?? (thrown instanceof Error ? thrown.stack : problem ? '' : error.stack)
  const lines = [...new Set(component.linesIn(stack ?? ''))]
  return {
    message,
    aboutId: problem?.about?.id,
    thrown: thrown === undefined ? undefined : String(thrown),
    lines,
    isThrownThere: !problem?.caller,
    instead: lines.length > 0 ? [] : whatHappenedInstead(judge, component),
    story: tellStory(judge.playedSteps).map((line) => line.trim()),
  }
}
