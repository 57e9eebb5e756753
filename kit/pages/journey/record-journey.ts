/** A journey for the picture and the timeline: a mark for each step, and the pod as it was after it. */
import { PROGRAMS } from '#cluster/components/component-list.ts'
import { type Mark, type Overview, type OverviewComponent, type OverviewPod, objectId } from '../picture/overview.ts'
import { type Recording, withoutRepeats } from '../picture/recording.ts'
import { componentStories } from '../picture/stories.ts'
import type { Step, Story } from './story.ts'
import { duration } from './words.ts'

/** @param pod "default/web-1" */
export function recordJourney(pod: string, story: Story): Recording {
  const [namespace, name = ''] = pod.split('/')
  const id = objectId('pods', namespace, name)
  const components = story.components.map(describeComponent).sort((a, b) => placeOf(a) - placeOf(b))
  const nodes = [...new Set(components.flatMap(({ node }) => node ?? []))].sort()
  const needsBinding = story.steps.some(({ label }) => label === 'bind')
  const overviewAfter = (steps: readonly Step[]): Overview => {
    const has = (label: string) => steps.some((step) => step.label === label)
    const node = has('bind') || !needsBinding ? story.node : undefined
    const shown: OverviewPod = { id, kind: 'Pod', name, node, ...stateOf(has, node) }
    return {
      components,
      // The traces do not have the status of nodes.
      nodes: nodes.map((each) => ({ name: each, status: '', machine: 'on', taints: [] })),
      pods: has('store') || has('bind') ? [shown] : [],
      objects: [],
    }
  }
  const marks = story.steps.map(
    ({ by, kind, label, title, startNs }, number): Mark => ({
      number,
      by,
      kind,
      label,
      sentence: title,
      about: id,
      cause: number > 0 ? number - 1 : undefined,
      atMs: Number(startNs - story.startNs) / 1e6,
      time: duration(startNs - story.startNs),
    }),
  )
  return { marks, overviews: withoutRepeats(marks.map((_, at) => overviewAfter(story.steps.slice(0, at + 1)))) }
}

/** @param has whether a step with this label has happened */
function stateOf(has: (label: string) => boolean, node: string | undefined): Pick<OverviewPod, 'status' | 'health'> {
  if (has('ready')) return { status: 'Running', health: 'ready' }
  if (has('fail')) return { status: 'Failed', health: 'failing' }
  return { status: node ? 'ContainerCreating' : 'Pending', health: 'waiting' }
}

const placeOf = ({ program }: OverviewComponent) => (PROGRAMS as readonly string[]).indexOf(program)

function describeComponent(name: string): OverviewComponent {
  const [, program = name, place] = /^(etcd|kubelet|kube-proxy)-(.+)$/.exec(name) ?? []
  return { name, program, node: program === 'etcd' ? undefined : place, says: componentStories[program]?.role ?? '' }
}
