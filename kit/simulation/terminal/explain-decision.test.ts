import { describe, expect, it, vi } from 'vitest'
import type { Node, Pod } from '#kit/api/objects.ts'
import { schedulePod } from '#scheduler/scheduling-cycle.ts'
import { describeDecision } from './explain-decision.ts'

vi.mock('#scheduler/scheduling-cycle.ts', { spy: true })

const node = (name: string, cpu: string, labels: Record<string, string> = {}): Node => ({
  metadata: { name, labels },
  status: { allocatable: { cpu, memory: '8Gi', pods: '10' } },
})
const pod = (name: string, cpu: string, nodeName?: string): Pod => ({
  metadata: { name, namespace: 'default' },
  spec: { nodeName, containers: [{ name: 'c', image: 'img', resources: { requests: { cpu, memory: '1Gi' } } }] },
})
const explain = (...given: Parameters<typeof describeDecision>) => describeDecision(...given).split('\n')

describe('npm run cluster -- explain', () => {
  it('shows filters and scores, and why each other node was not chosen', () => {
    const nodes = [node('a', '4'), node('b', '1'), node('c', '4')]
    const lines = explain(pod('web', '1', 'c'), nodes, [
      pod('web', '1', 'c'),
      pod('other', '2', 'a'),
      pod('x', '500m', 'b'),
    ])
    expect(lines[0]).toBe('Pod default/web is on c. In the current state of the cluster, the scheduler would choose c.')
    const cells = lines.map((line) => line.split(/ {2,}/))
    expect(cells).toContainEqual(['NodeResourcesFit', 'fits', 'no', 'fits'])
    // After the first filter that rejects b, no other one runs there.
    expect(cells).toContainEqual(['InterPodAffinity', 'fits', 'fits'])
    // a: (25 % of the CPU + 75 % of the memory) / 2; c: (75 % + 87 %) / 2
    expect(cells).toContainEqual(['NodeResourcesFit (1)', '50', '81'])
    expect(lines.at(-2)).toMatch(/^a is \d+ behind c: NodeResourcesFit −31/)
    expect(lines.at(-1)).toBe('b is not feasible: Insufficient cpu (NodeResourcesFit).')
  })

  it('says so if schedulePod throws, or does not follow the filters and scores', () => {
    const firstLine = () => explain(pod('web', '2'), [node('a', '4'), node('b', '1')], [])[0]
    vi.mocked(schedulePod).mockReturnValueOnce({ scheduled: true, nodeName: 'b' })
    expect(firstLine()).toBe('Pod default/web has no node. The filters and scores choose a, but schedulePod chooses b.')
    vi.mocked(schedulePod).mockImplementationOnce(() => {
      throw new Error('no labels')
    })
    expect(firstLine()).toContain('choose a, but schedulePod throws an error: no labels')
  })

  it('names all nodes that are equally good', () => {
    const [first] = explain(pod('web', '1'), [node('a', '4'), node('b', '4')], [])
    expect(first).toBe(
      'Pod default/web has no node. In the current state of the cluster, the scheduler would choose one of a, b, ' +
        'at random.',
    )
  })

  it('explains why a pod fits on no node', () => {
    const lines = explain(pod('web', '9'), [node('a', '4')], [])
    expect([lines[0], lines.at(-1)]).toEqual([
      'Pod default/web has no node. In the current state of the cluster, it fits on no node.',
      'a is not feasible: Insufficient cpu (NodeResourcesFit).',
    ])
  })
})
