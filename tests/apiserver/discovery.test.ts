import { describe, expect, it } from 'vitest'
import {
  aggregatedDiscovery,
  apiGroup,
  apiGroupList,
  apiResourceList,
  apiVersions,
} from '#apiserver/given/documents/discovery.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import { recording } from '../recordings/files.ts'

interface Discovered {
  resource: string
  subresources?: { subresource: string }[]
}
interface Aggregated {
  items: { metadata: { name?: string }; versions: { version: string; resources: Discovered[] }[] }[]
}

describe('discovery', () => {
  it('lists the groups, and the core group separately', () => {
    expect(apiVersions(kindRows, '10.0.0.1:6443')).toMatchObject({ kind: 'APIVersions', versions: ['v1'] })
    expect(apiGroupList(kindRows).groups.map(({ name }) => name)).toContain('apps')
    expect(apiGroup(kindRows, 'apps')).toMatchObject({
      kind: 'APIGroup',
      preferredVersion: { groupVersion: 'apps/v1' },
    })
    expect(apiGroup(kindRows, 'nosuch')).toBeUndefined()
    expect(apiResourceList(kindRows, 'nosuch/v1')).toBeUndefined()
  })
})

describe('discovery, compared with a real API server', () => {
  it('has the same content in its aggregated form, in the same order', () => {
    const upstream = recording<Record<string, Aggregated>>('discovery-aggregated.json')
    for (const core of [true, false]) {
      const theirs = upstream[core ? '/api' : '/apis']!
      const ours = aggregatedDiscovery(kindRows, core, 'v2') as unknown as Aggregated
      const items = theirs.items.flatMap(withResources)
      expect(ours.items).toEqual(items)
    }
  })

  it('has the same content in its legacy form', () => {
    const upstream =
      recording<Record<string, { groupVersion?: string; resources?: { name: string }[] }>>('discovery-legacy.json')
    let compared = 0
    for (const { groupVersion = '', resources: theirs = [], ...envelope } of Object.values(upstream)) {
      if (theirs.length === 0) continue
      const { resources: ours, ...ourEnvelope } = apiResourceList(kindRows, groupVersion)!
      expect(ourEnvelope).toEqual({ ...envelope, groupVersion })
      expect(ours).toEqual(theirs)
      compared += ours.length
    }
    expect(compared).toBeGreaterThan(80)
    const { groups } = upstream['/apis'] as unknown as ReturnType<typeof apiGroupList>
    const named = new Set(apiGroupList(kindRows).groups.map(({ name }) => name))
    expect(apiGroupList(kindRows).groups).toEqual(groups.filter(({ name }) => named.has(name)))
  })
})

/** A group without resources is not here. */
function withResources(item: Aggregated['items'][number]): Aggregated['items'] {
  return item.versions.some(({ resources }) => resources.length > 0) ? [item] : []
}
