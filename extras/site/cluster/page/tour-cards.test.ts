/** What a card of the tour waits for, in clusters that the reader has changed. */
import { expect, it } from 'vitest'
import type { Overview, OverviewObject, OverviewPod } from '#pages/picture/overview.ts'
import { CARDS, unfinishedWork } from './tour-cards.ts'

const hello: OverviewObject = {
  id: 'deployments/default/hello',
  kind: 'Deployment',
  name: 'hello',
  status: '1 of 1 ready',
  health: 'ready',
}
const pod: OverviewPod = {
  id: 'pods/default/hello-1',
  kind: 'Pod',
  name: 'hello-1',
  status: 'Running',
  health: 'ready',
  node: 'node-1',
}
const node = (name: string, machine: 'on' | 'off') => ({ name, machine, status: 'Ready', taints: [] })
const settled: Overview = {
  components: [],
  nodes: [node('node-1', 'on'), node('node-2', 'on')],
  pods: [pod],
  objects: [hello],
}
const waitIn = (changes: Partial<Overview>) =>
  unfinishedWork({ ...settled, ...changes }, CARDS.find(({ title }) => title === 'A machine fails')!)

it("does not wait for the reader's own workloads", () => {
  expect(waitIn({ objects: [hello, { ...hello, id: 'deployments/default/typo', health: 'waiting' }] })).toBeUndefined()
})

const unready = [{ ...hello, health: 'waiting' } as const]
it.each<[string, Partial<Overview>]>([
  ['hello is gone', { objects: [], pods: [] }],
  ['asks for no pods', { objects: [{ ...hello, status: '0 of 0 ready' }], pods: [] }],
  ['hello-1 is ErrImagePull', { objects: unready, pods: [{ ...pod, status: 'ErrImagePull', health: 'failing' }] }],
  [
    'the scheduler, which is down',
    { objects: unready, components: [{ name: 'kube-scheduler', program: 'kube-scheduler', state: 'down', says: '' }] },
  ],
  ['Only one node', { nodes: [node('node-1', 'on'), node('node-2', 'off')] }],
])('says what time alone will not change: %s', (words, changes) => {
  expect(waitIn(changes)).toEqual({ text: expect.stringContaining(words), isStuck: true })
})
