/**
 * kube-apiserver refuses a change of a ControllerRevision's data, and compares it as text. A patch of anything else in the
 * object sorts the fields of that text. So only sorted data can be released by the garbage collector.
 *
 * Seen with kube-apiserver 1.32.3.
 */
import { expect, it } from 'vitest'
import { currentRevision } from '#controllers/given/revisions.ts'
import type { ControllerRevision } from '#kit/api/objects.ts'

it('the data of a revision is sorted', () => {
  const metadata = { name: 'db', namespace: 'default', uid: 'u', resourceVersion: '1', creationTimestamp: '' }
  const containers = [{ name: 'c', image: 'i', args: ['z', 'a'] }]
  const template = { spec: { restartPolicy: 'Always', containers }, metadata: { labels: { b: '1', a: '2' } } }
  const owner = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec: { template } }
  const [action] = currentRevision(owner, [], () => ({})).actions
  const { data } = (action as unknown as { object: ControllerRevision }).object
  expect(JSON.stringify(data)).toBe(
    '{"spec":{"template":{"$patch":"replace","metadata":{"labels":{"a":"2","b":"1"}},' +
      '"spec":{"containers":[{"args":["z","a"],"image":"i","name":"c"}],"restartPolicy":"Always"}}}}',
  )
})

it('of two revisions with the same template, the newer one is current, and none is renumbered', () => {
  const metadata = { name: 'db', namespace: 'default', uid: 'u', resourceVersion: '1', creationTimestamp: '' }
  const owner = { apiVersion: 'apps/v1', kind: 'DaemonSet', metadata, spec: { selector: {}, template: {} } }
  const { object } = currentRevision(owner, [], () => ({})).actions[0] as unknown as { object: ControllerRevision }
  const revisions = [1, 2].map((revision) => ({
    ...object,
    metadata: { ...object.metadata, ...metadata, name: `db-${revision}` },
    revision,
  }))
  for (const order of [revisions, revisions.toReversed()]) {
    expect(currentRevision(owner, order, () => ({}))).toMatchObject({ name: 'db-2', actions: [] })
  }
})
