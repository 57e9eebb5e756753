/** A journey for the picture and the timeline: a mark for each step, and the pod as it was after it. */
import { PROGRAMS } from '#cluster/component-list.ts'
import { type Recording, withoutRepeats } from '../picture/recording.ts'
import { type Mark, objectId, type Scene, type SceneComponent, type ScenePod } from '../picture/scene.ts'
import { componentStories } from '../picture/stories.ts'
import type { Step, Story } from './story.ts'
import { duration } from './words.ts'

/** @param pod "default/web-1" */
export function recordJourney(pod: string, story: Story): Recording {
  const [namespace, name = ''] = pod.split('/')
  const id = objectId('pods', namespace, name)
  const components = story.components.map(describeComponent).sort((a, b) => placeOf(a) - placeOf(b))
  const nodes = [...new Set(components.flatMap(({ node }) => node ?? []))].sort()
  const sceneAfter = (steps: readonly Step[]): Scene => {
    const has = (label: string) => steps.some((step) => step.label === label)
    const node = has('bind') ? story.node : undefined
    const status = has('ready') ? 'Running' : node ? 'ContainerCreating' : 'Pending'
    const shown: ScenePod = { id, kind: 'Pod', name, node, status, health: has('ready') ? 'ready' : 'waiting' }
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
  return { marks, scenes: withoutRepeats(marks.map((_, at) => sceneAfter(story.steps.slice(0, at + 1)))) }
}

const placeOf = ({ program }: SceneComponent) => (PROGRAMS as readonly string[]).indexOf(program)

function describeComponent(name: string): SceneComponent {
  const [, program = name, place] = /^(etcd|kubelet|kube-proxy)-(.+)$/.exec(name) ?? []
  return { name, program, node: program === 'etcd' ? undefined : place, says: componentStories[program]?.role ?? '' }
}
