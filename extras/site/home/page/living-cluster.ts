/**
 * A small cluster that runs in the page. The components that the reader has finished run in it, and are marked as
 * theirs.
 *
 * Now and then it deletes a pod, so that there is something to see.
 */
import { isFinished as hasFinishedLessons } from '#lessons/engine/progress.ts'
import { html } from '#pages/elements.ts'
import { componentId, componentTitle, type Overview, RUNTIME } from '#pages/picture/overview.ts'
import { Picture } from '#pages/picture/page/picture.ts'
import { componentStories, kindStories } from '#pages/picture/stories.ts'
import { Connection } from '../../cluster/page/connection.ts'
import { openingPage } from '../../course-data/chapter-data.ts'
import { readRecord, readRecords } from '../../saved-work/page/saved-lessons.ts'
import { stepStatus } from '../../saved-work/page/saved-results.ts'
import { readFile } from '../../saved-work/page/saved-work.ts'
import type { ChapterOutline } from '../living-cluster-markup.ts'
import { CLOUD_CONTROLLER, STARTING_OVERVIEW } from '../starting-overview.ts'

const OPENING = 'kit/examples/small/web.yaml'
const DELETE_EVERY_MS = 12_000
/** After ten minutes, the cluster pauses, so that a forgotten tab costs nothing. */
const MAX_DELETIONS = 50

export function startLivingCluster(chapters: readonly ChapterOutline[]): void {
  const root = document.getElementById('living-picture')!
  const hold = document.getElementById('hold')!
  const tell = (...words: (string | Node)[]) => document.getElementById('story')!.replaceChildren(...words)
  const chapterOf = (program: string) => chapters.find(({ lab }) => Number.parseInt(lab, 10) === labOf(program))
  const picture: Picture = new Picture(root, (id) => {
    picture.choose(id)
    tell(...storyOf(id))
  })
  let own = chapters.filter(isFinished)
  let overview = STARTING_OVERVIEW
  let isPaused = false
  let deletions = 0
  let connection = connect()
  picture.show(overview)

  function connect(): Connection {
    const files = Object.fromEntries(own.map(({ file }) => [file, readFile(file)!.text]))
    const yours = own.length > 0 ? ' The green components are yours.' : ''
    tell(`This cluster is running in your browser.${yours} Click a component to see what it does.`)
    return new Connection(
      { files, small: true, opening: OPENING, isWatched: true },
      {
        onSign(sign) {
          if (!('frame' in sign)) return
          const { frame } = sign
          const [problem] = frame.problems
          if (problem && own.length > 0) return runSolutions(problem.title)
          if (frame.overview) show(frame.overview)
          picture.showMarks(frame.isFirst ? frame.marks.slice(-1) : frame.marks, frame.showMs, true)
        },
        onEnd: (reason) => (own.length > 0 ? runSolutions(reason) : tell(reason)),
      },
    )
  }

  /** The reader may have changed a file since it passed. */
  function runSolutions(reason: string): void {
    connection.end()
    own = []
    connection = connect()
    tell(
      `Your code has failed here, so ours runs. ${reason} `,
      html('a', { href: 'playground.html#run-small' }, 'Look at it in the playground.'),
    )
  }

  function show(next: Overview): void {
    const isOwn = (program: string) => own.includes(chapterOf(program)!)
    const marked = next.components.map((each) => (isOwn(each.program) ? { ...each, says: 'yours' } : each))
    overview = { ...next, components: [...marked, CLOUD_CONTROLLER] }
    picture.show(overview)
    root.dataset.yours = own.map(({ id }) => id).join(' ')
    hold.hidden = false
  }

  function storyOf(id: string): (string | Node)[] {
    const component = overview.components.find(({ name }) => componentId(name) === id)
    const object = [...overview.pods, ...overview.objects].find((each) => each.id === id)
    if (object) return [html('b', {}, `${object.kind} ${object.name}. `), kindStories[object.kind] ?? '']
    if (id.startsWith('nodes/')) return [html('b', {}, 'Node. '), kindStories.Node!]
    if (id.startsWith(componentId(RUNTIME))) return [...aboutProgram(RUNTIME), 'Here, it is simulated.']
    if (component === CLOUD_CONTROLLER)
      return [...aboutProgram(component.program), 'This cluster has no cloud, so it does not run here.']
    if (!component) return [componentStories.user!.does]
    const chapter = chapterOf(component.program)
    const invitation = own.includes(chapter!) ? 'This one is yours.' : 'Build it yourself.'
    const link = chapter ? html('a', { href: openingPage(chapter) }, invitation) : ''
    return [...aboutProgram(component.program, component.name), link]
  }

  function setPaused(paused: boolean): void {
    isPaused = paused
    deletions = 0
    hold.textContent = paused ? 'Play' : 'Pause'
    // A cluster that has ended has said so.
    connection.ask({ do: 'pace', speed: paused ? 0 : 1 }).catch(() => {})
  }

  hold.addEventListener('click', () => setPaused(!isPaused))
  setInterval(() => {
    const pod = overview.pods.find(({ health }) => health === 'ready')
    if (isPaused || !pod) return
    if (++deletions > MAX_DELETIONS) return setPaused(true)
    connection.ask({ do: 'run', script: `kubectl delete pod ${pod.name} --wait=false` }).catch(() => {})
  }, DELETE_EVERY_MS)
}

function aboutProgram(program: string, name = program): (string | Node)[] {
  return [html('b', {}, `${componentTitle(name)}. `), `${componentStories[program]?.does} `]
}

function labOf(program: string): number | undefined {
  return componentStories[program]?.lab
}

function isFinished({ step, file, lessons }: ChapterOutline): boolean {
  const status = stepStatus(step)
  // A record that came in a file has no status of the step with it.
  const hasPassed =
    status === undefined
      ? readRecord(lessons.findLast(({ isOptional }) => !isOptional)!.id).passed
      : status === 'passed'
  const isOurs =
    readRecord(lessons.findLast(({ isOptional }) => !isOptional)!.id).tookCheckpoint &&
    !hasFinishedLessons({ lessons }, readRecords())
  return hasPassed && !isOurs && readFile(file) !== undefined
}
