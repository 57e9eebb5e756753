/** The defaults, errors and warnings for the new objects in `creation-cases.yaml`. */
import { readFileSync } from 'node:fs'
import { load } from 'js-yaml'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import type { ApiObject } from '#kit/api/objects.ts'
import { type Change, withChange } from '../recordings/requests/changes.ts'
import { causesOf } from '../recordings/requests/differences.ts'
import { maskedAnswer } from '../recordings/requests/masked-answer.ts'
import { caseOf } from '../recordings/requests/scenarios.ts'
import { type AskedServer, serverAt } from '../recordings/requests/server.ts'
import { type PlainServer, startPlainServer } from './testing/plain-server.ts'

interface Group {
  readonly object: ApiObject
  readonly cases: readonly { change: Change; error?: string; warning?: string; stored?: object }[]
}

const groups = load(readFileSync(new URL('./creation-cases.yaml', import.meta.url), 'utf8')) as Group[]

let server: PlainServer
let asked: AskedServer

beforeAll(async () => {
  server = await startPlainServer()
  asked = serverAt(server.url, 'admin')
  const body = { metadata: { name: 'default' } }
  await asked.ask({ method: 'POST', path: '/api/v1/namespaces/default/serviceaccounts', body })
})

afterAll(async () => {
  asked.close()
  await server.stop()
})

describe.each(groups)('a new $object.kind', ({ object, cases }) => {
  const { collection } = caseOf(`${object.apiVersion} ${object.kind}`)
  const path = `/${object.apiVersion === 'v1' ? 'api' : 'apis'}/${collection}?dryRun=All`

  it.each(cases)('with $change', async ({ change, error, warning, stored = {} }) => {
    const answer = maskedAnswer(await asked.ask({ method: 'POST', path, body: withChange(object, change) }), new Map())
    const errors = answer.code === 201 ? [] : causesOf(answer.object)
    expect(errors).toEqual(error ? [expect.stringContaining(error)] : [])
    expect(answer.warnings).toEqual(warning ? [expect.stringContaining(warning)] : [])
    expect(answer.object).toMatchObject(stored)
  })
})
