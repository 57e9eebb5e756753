import { describe, expect, it } from 'vitest'
import { defaultClass, ownChoice, withPriority } from '#apiserver/given/admission/plugins/new-pods.ts'
import { SYSTEM_CLASSES } from '#apiserver/given/kinds/priority-class.ts'
import { resources } from '#kit/api/resources.ts'
import { describeWith } from '#testing/tools.ts'
import { startTestApiServer } from './testing/test-api-server.ts'

const priorityClass = (name: string, value: number, more = {}) => ({
  apiVersion: 'scheduling.k8s.io/v1' as const,
  kind: 'PriorityClass' as const,
  metadata: { name },
  value,
  ...more,
})

describe('the priority of a pod (kubernetes plugin/pkg/admission/priority)', () => {
  it('comes from its PriorityClass, or from the default class', () => {
    const containers = [{ name: 'c' }]
    const found = priorityClass('batch', 7, { preemptionPolicy: 'Never' })
    const expected = { containers, priority: 7, priorityClassName: 'batch', preemptionPolicy: 'Never' }
    expect(withPriority({ containers }, found)).toEqual(expected)
    expect(withPriority({ containers }, undefined)).toEqual({
      containers,
      priority: 0,
      preemptionPolicy: 'PreemptLowerPriority',
    })
  })

  it('is not for users to choose', () => {
    const found = priorityClass('batch', 7, { preemptionPolicy: 'Never' })
    const choice = (more: object, one?: typeof found) => ownChoice({ containers: [], ...more }, one)
    expect([choice({ priority: 0 }), choice({ priority: 7, preemptionPolicy: 'Never' }, found)]).toEqual([
      undefined,
      undefined,
    ])
    expect(choice({ priority: 2_000_001_000 })).toBe(
      'the integer value of priority (2000001000) must not be provided in pod spec; priority admission controller computed 0 from the given PriorityClass name',
    )
    expect(choice({ preemptionPolicy: 'PreemptLowerPriority' }, found)).toBe(
      'the string value of PreemptionPolicy (PreemptLowerPriority) must not be provided in pod spec; priority admission controller computed Never from the given PriorityClass name',
    )
  })

  it('comes from the lowest one of several default classes', () => {
    const classes = [
      priorityClass('a', 1),
      priorityClass('b', 9, { globalDefault: true }),
      priorityClass('c', 5, { globalDefault: true }),
    ]
    expect(defaultClass(classes)?.metadata?.name).toBe('c')
    expect(defaultClass([])).toBeUndefined()
  })
})

describeWith(['kubectl'], 'priority classes', () => {
  it('of the system exist at the start, and others can be created', async () => {
    const server = await startTestApiServer()
    try {
      const { client, kubectl } = server
      await expect
        .poll(async () => (await client.list(resources.priorityClasses)).items.length)
        .toBe(SYSTEM_CLASSES.length)
      await kubectl.output('create priorityclass high --value=1000')
      const overrides = (name: string) => `--overrides='{"spec":{"priorityClassName":"${name}"}}'`
      await kubectl.output(`run one --image=i ${overrides('high')}`)
      expect(await kubectl.output('get pod one -o jsonpath={.spec.priority}')).toBe('1000')
      expect((await kubectl(`run two --image=i ${overrides('nosuch')}`)).stderr).toBe(
        'Error from server (Forbidden): pods "two" is forbidden: no PriorityClass with name nosuch was found\n',
      )
    } finally {
      await server.stop()
    }
  })
})
