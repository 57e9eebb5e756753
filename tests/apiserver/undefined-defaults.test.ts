/** The tests of step 2.4 take a field that is undefined for a missing one. So must the server. */
import { expect, it } from 'vitest'
import { applyDefaults } from '#apiserver/given/kinds/defaults.ts'
import { countsAsChange } from '#apiserver/metadata.ts'
import type { ApiObject } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'

it('sees no change in the fields that defaults have left undefined', () => {
  const row = {
    resource: resources.pods,
    applyDefaults(draft: ApiObject) {
      draft.spec = { containers: [{ name: 'web', ports: undefined }], volumes: undefined }
    },
  } as KindRow
  const draft: ApiObject = { apiVersion: 'v1', kind: 'Pod' }
  applyDefaults(row, draft)
  expect(countsAsChange(draft, JSON.parse(JSON.stringify(draft)))).toBe(false)
})
