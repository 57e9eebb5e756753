/** The parts of the bench that need no servers: what is computed from samples, how it is shown, and how a benchmark ends. */
import { expect, it } from 'vitest'
import { serviceDefinition } from '#kit/etcd-api/services.ts'
import { type Benchmark, runBenchmark } from './benchmark.ts'
import { countEvents } from './etcd.ts'
import { figuresOf } from './figures.ts'
import { runLoad } from './load.ts'
import { markdownOf, table } from './report.ts'
import { parseAnswer } from './request-pool.ts'

const { signal } = new AbortController()

it('compares the median of ours with the median of the real program', () => {
  const about = { what: 'put, 64 clients', unit: 'per second' } as const
  const ours = [100, 900, 200].map((value) => ({ ...about, value, p50Ms: value / 100 }))
  const real = [400, 50, 800].map((value) => ({ ...about, value, by: 'etcd 3.4.23' }))
  const [figure] = figuresOf([...ours, ...real])
  expect(figure).toEqual({
    ...about,
    ours: { value: 200, p50Ms: 2 },
    reference: { name: 'etcd 3.4.23', origin: 'measured', value: 400 },
    ratio: 0.5,
  })
  expect(figuresOf(real)).toEqual([])
})

it('uses a recording if the real program was not measured', () => {
  const [figure] = figuresOf([{ what: 'get pod, 32 clients, on our etcd', unit: 'per second', value: 1370 }])
  expect(figure).toMatchObject({ reference: { origin: 'recorded', value: 2740 }, ratio: 0.5 })
})

it('stops a load at its number of operations, all clients together', async () => {
  let operations = 0
  const latenciesMs = await runLoad(
    { clients: 4, operations: 10, maxMs: 60_000, operate: async () => operations++ },
    signal,
  )
  expect([operations, latenciesMs.length]).toEqual([10, 10])
})

it('counts the events of a watch response', () => {
  const { responseSerialize } = serviceDefinition('Watch', 'buffer').Watch!
  const event = { type: 'PUT', kv: { key: Buffer.from('watched/1/7'), value: Buffer.alloc(1024, 'v'), modRevision: 9 } }
  expect(countEvents(responseSerialize({ watchId: 5, created: true }), 'watched/1/')).toBe(0)
  expect(countEvents(responseSerialize({ watchId: 5, events: [event, event, event] }), 'watched/1/')).toBe(3)
})

it('recognizes a complete HTTP answer, with a length or in chunks', () => {
  const whole = Buffer.from('HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\n{}')
  expect(parseAnswer(whole)).toEqual({ status: 201, body: Buffer.from('{}') })
  expect(parseAnswer(whole.subarray(0, -1))).toBeUndefined()
  expect(parseAnswer(whole.subarray(0, 20))).toBeUndefined()
  const chunked = Buffer.from('HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\n{}\r\n0\r\n\r\n')
  expect(parseAnswer(chunked)?.status).toBe(200)
  expect(parseAnswer(chunked.subarray(0, -5))).toBeUndefined()
})

it('cleans up after a failed benchmark in reverse order, and keeps its figures', async () => {
  const undone: string[] = []
  const failing: Benchmark = {
    name: 'failing',
    about: 'Fails',
    async run(context) {
      context.cleanup(() => undone.push('directory'))
      context.cleanup(() => Promise.reject(new Error('stuck')))
      context.cleanup(() => undone.push('process'))
      await context.row('patch', () => Promise.reject(new Error('not found')))
      context.measured({ what: 'add', unit: 'ms', value: 2 })
      throw new Error('the server died')
    },
  }
  const outcome = await runBenchmark(failing, { quick: true, mine: undefined, signal, progress: () => {} })
  expect(undone).toEqual(['process', 'directory'])
  expect(outcome).toMatchObject({ status: 'failed', figures: [{ what: 'add' }] })
  expect(outcome.notes.join('\n')).toMatch(/patch: not measured. not found\n.*the server died\n.*stuck/)
  const machine = { cores: 2, cpu: 'x', memoryGB: 1, node: 'v20', kernel: 'Linux', idleBefore: 1 }
  const page = markdownOf({ at: '2026-01-02T03:04:05.000Z', quick: true, machine, outcomes: [outcome] })
  expect(page).toContain('| add  | 2 ms | –')
  expect(page).toContain('**failed**')
})

it('aligns the columns of a table, and leaves out empty ones', () => {
  const rows = [
    ['a', 'none', 'long'],
    ['wide', '', 'x'],
  ]
  expect(table(rows)).toEqual(['| a    | long |', '|------|------|', '| wide | x    |'])
})
