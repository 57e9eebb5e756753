/** A list is authorized for the name in its field selector. So that name must be the one that the selector demands. */
import { expect, it } from 'vitest'
import { parseRequestInfo } from '#apiserver/request-info.ts'

it.each([
  ['status.phase=Running,metadata.name==web', 'web'],
  ['metadata.name!=db\\,metadata.name=web', ''],
  ['metadata.name=web\\,db', 'web,db'],
  ['metadata.name=a\\=b', 'a=b'],
  ['metadata.name=a/b', ''],
  ['metadata.name=a%b', ''],
  ['metadata.name=.', ''],
  ['metadata.name=..', ''],
  ['metadata.name=a..b', 'a..b'],
])('reads the field selector %s as the name "%s"', (selector, name) => {
  const query = { fieldSelector: [selector] }
  expect(parseRequestInfo({ method: 'GET', path: '/api/v1/pods', query }).name).toBe(name)
})
