/**
 * Invalid requests: our answers must equal those of a real API server.
 */
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type PlainServer, startPlainServer } from '#tests/apiserver/testing/plain-server.ts'
import { recording } from '../files.ts'

interface Recorded {
  readonly request: string
  readonly answer: { readonly httpStatus?: number; readonly text?: string; readonly message?: string } | string
}

const recorded = Object.entries(recording<Record<string, Recorded>>('error-shapes.json'))
const refusals = recorded.flatMap(([name, { request, answer }]) =>
  typeof answer === 'object' && answer.httpStatus ? [{ name, request, answer }] : [],
)

describe('bad requests', () => {
  let server: PlainServer
  beforeAll(async () => {
    server = await startPlainServer()
  })
  afterAll(() => server?.stop())

  it.each(refusals)('$name: $request', async ({ request, answer }) => {
    const [method = '', path = ''] = request.split(' ')
    const { status, text } = await server.ask(path, { method })
    const { httpStatus, text: theirText, ...theirs } = answer
    expect(status).toBe(httpStatus)
    if (theirText !== undefined) expect(text).toBe(theirText)
    else expect(comparable(JSON.parse(text))).toEqual(comparable(theirs))
  })
})

/** The current revision, and the text of a JSON parser's error, are not compared. */
function comparable(status: { message?: string }): object {
  const message = status.message?.replace(/current: \d+/, 'current: 0').replace(/(continue key is not valid): .*/, '$1')
  return { ...status, message }
}
