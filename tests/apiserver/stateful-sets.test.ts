import { expect, it } from 'vitest'
import { statefulSetRow } from '#apiserver/given/kinds/workloads.ts'

it('the containers of a StatefulSet are checked when its pods are made', () => {
  const problems = (spec: object) =>
    statefulSetRow.validate!({
      spec: {
        selector: { matchLabels: { app: 'db' } },
        template: { metadata: { labels: { app: 'db' } }, spec },
        volumeClaimTemplates: [{ metadata: { name: 'data' } }],
      },
    }).map(({ field }) => field)
  const container = { name: 'c', image: 'i:1', volumeMounts: [{ name: 'data', mountPath: '/data' }] }
  expect(problems({ containers: [container, container] })).toEqual([])
  expect(problems({ containers: [container], restartPolicy: 'Never' })).toContain('spec.template.spec.restartPolicy')
})
