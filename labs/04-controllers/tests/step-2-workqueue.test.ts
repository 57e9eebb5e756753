/** Step 4.2: a queue of keys that loses nothing, repeats nothing, and never gives one key to two workers. */
import { describe, expect } from 'vitest'
import { RateLimiter, TokenBucket } from '#controllers/rate-limiter.ts'
import { Workqueue } from '#controllers/workqueue.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { checkSequences, type Tell } from '#testing/sequences.ts'

/** More keys than any test adds. */
const MOST_KEYS = 10
/** A key that is added again after `take` needs all of `add`, `take` and `done`, in the learner's own design. */
const DONE = 'Workqueue.done'

/** Takes keys until there is none. */
function drain(queue: Workqueue, nowMs = 0): string[] {
  const taken: string[] = []
  while (taken.length < MOST_KEYS) {
    const key = queue.take(nowMs)
    if (key === undefined) return taken
    taken.push(key)
  }
  noteRule('A key that was taken does not come out again by itself. At last, take returns undefined.')
  noteInput(`take is called ${MOST_KEYS} times at ${nowMs} ms, and nothing is added in between`)
  return expect.unreachable(`take has returned ${taken.join(', ')}, and still has keys`)
}

/** To whole milliseconds. Adding 0 turns -0 into 0. */
const rounded = (ms: number) => Math.round(ms) + 0

describe('the queue', () => {
  labTest(
    'holds each key once',
    {
      scenario: 'The keys a, b and a are added.',
      rule: 'A key that is waiting already does not wait a second time. `length` is the number of waiting keys.',
      source: 'client-go util/workqueue/doc.go',
    },
    () => {
      const queue = new Workqueue()
      for (const key of ['a', 'b', 'a']) queue.add(key)
      expect({ length: queue.length }).toEqual({ length: 2 })
    },
  )

  labTest(
    'gives out the keys in order, each once',
    {
      scenario: 'The keys a, b, a, c and b are added. Then they are taken.',
      rule: 'Keys come out in the order in which they were added. A key that was added several times comes out once.',
      source: 'client-go util/workqueue/doc.go',
    },
    () => {
      const queue = new Workqueue()
      for (const key of ['a', 'b', 'a', 'c', 'b']) queue.add(key)
      expect({ length: queue.length, 'handed out': drain(queue) }).toEqual({
        length: 3,
        'handed out': ['a', 'b', 'c'],
      })
    },
  )

  labTest(
    'returns undefined if it is empty',
    {
      scenario: 'A worker takes a key from a new queue.',
      rule: 'An empty queue is not an error.',
      source: 'client-go util/workqueue/queue.go',
    },
    () => expect(new Workqueue().take(0)).toBeUndefined(),
  )

  labTest(
    'loses no change, and never gives out a key that is being processed',
    {
      scenario: 'A worker has taken a. Then a is added twice, and another worker asks for a key.',
      rule: 'No two workers have the same key, and no change is lost: the key comes out once more.',
      source: 'client-go util/workqueue/queue.go: Add, Get, Done',
      waitsFor: DONE,
    },
    () => {
      const queue = new Workqueue()
      queue.add('a')
      expect(queue.take(0)).toBe('a')
      queue.add('a')
      queue.add('a')
      expect(queue.take(0), 'a second worker').toBeUndefined()
      queue.done('a')
      expect(queue.take(0), 'after done').toBe('a')
      queue.done('a')
      expect(queue.take(0)).toBeUndefined()
      noteRule('A key that comes back after done waits behind the keys that are in the queue.')
      noteInput('add a, take, add b, add a, done a')
      queue.add('a')
      queue.take(0)
      queue.add('b')
      queue.add('a')
      queue.done('a')
      expect(drain(queue)).toEqual(['b', 'a'])
    },
  )

  labTest(
    'does not repeat a key that was not added again',
    {
      scenario: 'The key a is taken, and done is called for it. done is also called for a key that nobody has taken.',
      rule: 'After done, a key comes out again only if it was added in the meantime.',
      source: 'client-go util/workqueue/queue.go: Done',
    },
    () => {
      const queue = new Workqueue()
      queue.done('never taken')
      queue.add('a')
      expect(queue.take(0)).toBe('a')
      queue.done('a')
      expect({ 'handed out afterwards': drain(queue) }).toEqual({ 'handed out afterwards': [] })
    },
  )
})

describe('addAfter', () => {
  labTest(
    'notes when the key is due',
    {
      scenario: 'At 1000 ms, the key a is added with a delay of 300 ms.',
      rule: 'nextDueMs tells the caller when the first key is due.',
      source: 'client-go util/workqueue/delaying_queue.go: AddAfter',
    },
    () => {
      const queue = new Workqueue()
      queue.addAfter('a', 1000, 300)
      expect({ 'next due': queue.nextDueMs() }).toEqual({ 'next due': 1300 })
    },
  )

  labTest(
    'adds the key after the delay',
    {
      scenario: 'At 1000 ms, b is added with a delay of 300 ms, and a with a delay of 200 ms.',
      rule: 'A key comes out once its time has come, and not before. After that, it is no longer due. The key with the earliest time comes first.',
      source: 'client-go util/workqueue/delaying_queue.go',
    },
    () => {
      const queue = new Workqueue()
      queue.addAfter('b', 1000, 300)
      queue.addAfter('a', 1000, 200)
      expect({
        'next due': queue.nextDueMs(),
        'taken at 1199 ms': drain(queue, 1199),
        'taken at 1300 ms': drain(queue, 1300),
        'next due then': queue.nextDueMs(),
      }).toEqual({
        'next due': 1200,
        'taken at 1199 ms': [],
        'taken at 1300 ms': ['a', 'b'],
        'next due then': undefined,
      })
    },
  )

  labTest(
    'adds all keys that are due, behind those that wait',
    {
      scenario:
        'The keys c, a and b are due at 1000, 90 and 200 ms. The key now is added without a delay. At 1000 ms, one key is taken. Then last is added.',
      rule: 'Keys whose time has come count as added at the start of take, the earliest first.',
      source: 'client-go util/workqueue/delaying_queue.go: waitingLoop',
    },
    () => {
      const queue = new Workqueue()
      queue.addAfter('c', 0, 1000)
      queue.addAfter('a', 0, 90)
      queue.addAfter('b', 0, 200)
      queue.add('now')
      const first = queue.take(1000)
      queue.add('last')
      expect([first, ...drain(queue, 1000)]).toEqual(['now', 'a', 'b', 'c', 'last'])
    },
  )

  labTest(
    'adds the key on time, even if the queue is never empty',
    {
      scenario: 'The key late is due at 100 ms. The key busy is added again each time that it was processed.',
      rule: 'A key whose time has come does not wait forever, however busy the queue is.',
      source: 'client-go util/workqueue/delaying_queue.go: waitingLoop',
      waitsFor: DONE,
    },
    () => {
      const queue = new Workqueue()
      queue.addAfter('late', 0, 100)
      const taken: (string | undefined)[] = []
      for (const nowMs of [200, 300, 400]) {
        queue.add('busy')
        const key = queue.take(nowMs)
        taken.push(key)
        if (key) queue.done(key)
      }
      expect({ 'late was taken': taken.includes('late') }).toEqual({ 'late was taken': true })
    },
  )

  labTest(
    'keeps the earliest time of a key',
    {
      scenario: 'The key a is added with delays of 500 ms, 100 ms and 900 ms, and b with a delay of 0 ms.',
      rule: 'A key that has several times comes out once, at the earliest. A delay of 0 is the same as add.',
      source: 'client-go util/workqueue/delaying_queue.go: insert',
    },
    () => {
      const queue = new Workqueue()
      for (const delayMs of [500, 100, 900]) queue.addAfter('a', 0, delayMs)
      queue.addAfter('b', 0, 0)
      expect(drain(queue, 0), 'taken at 0 ms').toEqual(['b'])
      expect(drain(queue, 100), 'taken at 100 ms').toEqual(['a'])
      queue.done('a')
      expect(drain(queue, 10_000), 'taken much later').toEqual([])
      noteRule('The earlier time counts, not the shorter delay.')
      noteInput('a delay of 500 ms at 10,000 ms, and one of 300 ms at 10,400 ms')
      queue.addAfter('a', 10_000, 500)
      queue.addAfter('a', 10_400, 300)
      expect(queue.nextDueMs()).toBe(10_500)
    },
  )
})

labTest(
  'add does not remove the time that addAfter has set',
  {
    scenario: 'The key a is added with a delay of 500 ms, and then without a delay. It is taken and done at 100 ms.',
    rule: 'addAfter is used if some time must pass, for example until a pod is available. So the key must come out again at that time.',
    source: 'client-go util/workqueue/delaying_queue.go: Add does not touch what waits',
    waitsFor: DONE,
  },
  () => {
    const queue = new Workqueue()
    queue.addAfter('a', 0, 500)
    queue.add('a')
    expect(drain(queue, 100), 'taken at 100 ms').toEqual(['a'])
    queue.done('a')
    expect({ 'next due': queue.nextDueMs(), 'taken at 500 ms': drain(queue, 500) }).toEqual({
      'next due': 500,
      'taken at 500 ms': ['a'],
    })
    noteRule('addAfter does not delay a key that is waiting already.')
    noteInput('add b, addAfter b for 100 ms, take')
    queue.add('b')
    queue.addAfter('b', 500, 100)
    expect(drain(queue, 500), 'taken at once').toEqual(['b'])
    queue.done('b')
    // For a waiting key, the earlier of the two times may be read as "now". So b may come out again, or not.
    queue.add('b')
    expect(drain(queue, 600), 'added again, and taken 100 ms later').toEqual(['b'])
    noteRule('A key that is being processed can get a time, too. It comes out then, and not earlier.')
    noteInput('while b is being processed: addAfter b for 100 ms, done')
    queue.addAfter('b', 600, 100)
    queue.done('b')
    expect(drain(queue, 699), 'taken 99 ms later').toEqual([])
    expect(drain(queue, 700), 'taken 100 ms later').toEqual(['b'])
    noteRule('A key that is waiting already when its time comes is not added twice.')
    noteInput('addAfter c for 100 ms, add c, take after 100 ms')
    queue.addAfter('c', 700, 100)
    queue.add('c')
    expect(drain(queue, 800)).toEqual(['c'])
  },
)

labTest(
  'done does not remove the time that addAfter has set',
  {
    scenario:
      'While a worker has the key a, it gets a delay of 500 ms, and is then added. It is done, taken, and done again.',
    rule: 'A time that was set by addAfter stays, even if the key comes out earlier for another reason.',
    source: 'client-go util/workqueue/delaying_queue.go',
    waitsFor: DONE,
  },
  () => {
    const queue = new Workqueue()
    queue.add('a')
    queue.take(0)
    queue.addAfter('a', 0, 500)
    queue.add('a')
    queue.done('a')
    expect(drain(queue, 100), 'taken at 100 ms').toEqual(['a'])
    queue.done('a')
    expect(drain(queue, 500), 'taken at 500 ms').toEqual(['a'])
  },
)

describe('the rate limiter', () => {
  labTest(
    'doubles the delay of a key with each failure, up to 1,000 s',
    {
      scenario: 'One key fails once an hour, forty times. Then it succeeds, and fails once more.',
      rule: 'The delay is 5 ms, then 10 ms, and so on, at most 1,000 s. After a success it is 5 ms again. Other keys have their own delay.',
      source: 'client-go util/workqueue: ItemExponentialFailureRateLimiter(5ms, 1000s)',
    },
    () => {
      const limiter = new RateLimiter()
      const delays = Array.from({ length: 40 }, (_, hour) => limiter.delayMs('bad', hour * 3_600_000))
      const other = limiter.delayMs('other', 45 * 3_600_000)
      limiter.forget('bad')
      expect({
        'the first five': delays.slice(0, 5),
        'the twentieth': delays[19],
        'the least after that': Math.min(...delays.slice(20)),
        'of another key': other,
        'after a success': limiter.delayMs('bad', 50 * 3_600_000),
      }).toEqual({
        'the first five': [5, 10, 20, 40, 80],
        'the twentieth': 1_000_000,
        'the least after that': 1_000_000,
        'of another key': 5,
        'after a success': 5,
      })
    },
  )

  labTest(
    'allows 100 retries at once, and then 10 per second',
    {
      scenario: '103 tokens are taken at once, then one after 2 seconds, and 102 after an hour.',
      rule: 'The bucket has 100 tokens at most, and gets 10 per second. Each caller waits behind those before it.',
      source: 'client-go util/workqueue: BucketRateLimiter(rate.Limit(10), 100)',
    },
    () => {
      const bucket = new TokenBucket()
      const waits = Array.from({ length: 103 }, () => bucket.reserveMs(0))
      const afterTwoSeconds = rounded(bucket.reserveMs(2_000))
      const later = Array.from({ length: 102 }, () => rounded(bucket.reserveMs(3_600_000)))
      expect({
        'the longest wait of the first 100': rounded(Math.max(...waits.slice(0, 100))),
        // A wait in seconds would be shown as 0 if it were rounded.
        'the next three, in milliseconds': waits.slice(100).map((ms) => (ms > 0 && ms < 1 ? ms : rounded(ms))),
        'after 2 s, in which 20 new tokens have come': afterTwoSeconds,
        'after an hour, the 100th to the 102nd': later.slice(99),
      }).toEqual({
        'the longest wait of the first 100': 0,
        'the next three, in milliseconds': [100, 200, 300],
        'after 2 s, in which 20 new tokens have come': 0,
        'after an hour, the 100th to the 102nd': [0, 100, 200],
      })
    },
  )

  labTest(
    'fills the bucket continuously, not only once per token',
    {
      scenario: 'The bucket is empty. Then a token is taken every 90 ms, ten times.',
      rule: 'In 90 ms, the bucket gets 0.9 tokens. Ten callers take 10 tokens and get 9, so the last one waits for one token: 100 ms.',
      source: 'golang.org/x/time/rate: tokensFromDuration',
    },
    () => {
      const bucket = new TokenBucket()
      for (let count = 0; count < 100; count++) bucket.reserveMs(0)
      const waits = Array.from({ length: 10 }, (_, count) => rounded(bucket.reserveMs((count + 1) * 90)))
      // Code that rounds up may be a millisecond off.
      expect(waits.at(-1), 'the wait of the tenth').toBeCloseTo(100, -1)
    },
  )

  labTest(
    'gives each caller a token of its own, after any bursts and pauses',
    {
      scenario: 'Callers come in bursts, also while earlier ones still wait for their tokens.',
      rule: 'The bucket gets a token every 100 ms, and holds at most 100. A caller waits for the first token that nobody was promised.',
      source: 'golang.org/x/time/rate: reserveN',
    },
    (context) =>
      checkSequences(context, {
        count: 10,
        length: 6,
        draw: (random) => ({ pauseMs: random.pick([50, 1000, 10_000, 30_000]), callers: random.pick([1, 30, 120]) }),
        play(bursts, tell) {
          const bucket = new TokenBucket()
          let nowMs = 0
          let fullAtMs = 0
          for (const { pauseMs, callers } of bursts) {
            tell(`a burst of ${callers} at ${nowMs} ms`)
            const waits = Array.from({ length: callers }, () => bucket.reserveMs(nowMs))
            fullAtMs = Math.max(fullAtMs, nowMs) + callers * 100
            // An empty bucket needs ten seconds to become full.
            expect(waits.at(-1), 'the wait of the last caller').toBeCloseTo(Math.max(0, fullAtMs - 10_000 - nowMs), -1)
            nowMs += pauseMs
          }
        },
      }),
  )

  labTest(
    'uses the longer of the two delays',
    {
      scenario: '150 different keys fail for the first time, all at the same moment.',
      rule: 'The own delay of each key is 5 ms. After 100 keys the bucket is empty, so the others wait longer.',
      source: 'client-go util/workqueue: MaxOfRateLimiter',
    },
    () => {
      const limiter = new RateLimiter()
      const delays = Array.from({ length: 150 }, (_, count) => rounded(limiter.delayMs(`key-${count}`, 0)))
      expect({ first: delays[0], '100th': delays[99], '101st': delays[100], '150th': delays[149] }).toEqual({
        first: 5,
        '100th': 5,
        '101st': 100,
        '150th': 5_000,
      })
      noteRule('The bucket fills again as time passes.')
      noteInput('one more key fails, a minute later')
      expect(limiter.delayMs('late', 60_000)).toBe(5)
      noteRule("Only the key's own delay is limited to 1,000 s. The bucket's delay can be longer.")
      noteInput('10,200 keys fail at the same moment, an hour later')
      const burst = Array.from({ length: 10_200 }, (_, index) => limiter.delayMs(`burst-${index}`, 3_600_000))
      expect(burst.at(-1), 'the delay of the last key').toBeCloseTo(1_010_000, -1)
    },
  )
})

labTest(
  'whatever the workers do, no key is lost, and none is processed twice at the same time',
  {
    scenario: 'Three keys are added, added with a delay, taken and done at random. The time begins at 0 ms.',
    rule: 'A key that was added, or whose delay has ended, comes out once and in its turn, but never while a worker has it.',
    source: 'client-go util/workqueue/doc.go',
    waitsFor: DONE,
  },
  (context) =>
    checkSequences<QueueCall>(context, {
      count: 100,
      length: 40,
      draw: (random) => ({
        method: random.pick(['add', 'addAfter', 'take', 'take', 'done', 'done']),
        key: random.pick(['a', 'b', 'c']),
        ms: random.pick([10, 20, 50, 200]),
      }),
      play: playQueue,
    }),
)

interface QueueCall {
  readonly method: 'add' | 'addAfter' | 'take' | 'done'
  readonly key: string
  /** The delay of `addAfter`, or the time that passes before `take`. */
  readonly ms: number
}

function playQueue(calls: readonly QueueCall[], tell: Tell): void {
  const queue = new Workqueue()
  const inProcess = new Set<string>()
  const dueMs = new Map<string, number>()
  /** The keys that must still come out, each with the turn in which it was added. */
  const owed = new Map<string, number>()
  const doneInTurn = new Map<string, number>()
  let nowMs = 0

  /** A key that was added while a worker had it may count from its `add`, or from its `done`. */
  function allowedKeys(): string[] {
    const free = [...owed].filter(([key]) => !inProcess.has(key))
    const firstTurn = Math.min(...free.map(([key, turn]) => Math.max(turn, doneInTurn.get(key) ?? 0)))
    return free.filter(([, turn]) => turn <= firstTurn).map(([key]) => key)
  }

  for (const [turn, { method, key, ms }] of calls.entries()) {
    if (method === 'add') {
      tell(`add ${key}`)
      queue.add(key)
      if (!owed.has(key)) owed.set(key, turn)
    } else if (method === 'addAfter') {
      tell(`addAfter ${key}, due at ${nowMs + ms} ms`)
      queue.addAfter(key, nowMs, ms)
      dueMs.set(key, Math.min(nowMs + ms, dueMs.get(key) ?? Infinity))
    } else if (method === 'take') {
      nowMs += ms
      for (const [delayed, atMs] of dueMs) {
        if (atMs > nowMs) continue
        dueMs.delete(delayed)
        // Within this turn, the earlier time goes first.
        if (!owed.has(delayed)) owed.set(delayed, turn + atMs / (nowMs + 1))
      }
      tell(`take at ${nowMs} ms`)
      const taken = queue.take(nowMs)
      const allowed = allowedKeys()
      expectEqual(taken, allowed.find((one) => one === taken) ?? allowed[0], 'the result of the last take')
      if (taken === undefined) continue
      owed.delete(taken)
      inProcess.add(taken)
    } else if (inProcess.delete(key)) {
      tell(`done ${key}`)
      queue.done(key)
      doneInTurn.set(key, turn)
    }
  }
}

labTest(
  'after any failures and successes, both limits of the rate limiter hold',
  {
    scenario:
      'The keys a and b fail in bursts, and sometimes succeed. A new key then shows what is left in the bucket.',
    rule: 'Every failure doubles the delay of its key and takes a token, whichever of the two delays is longer.',
    source: 'client-go util/workqueue: MaxOfRateLimiter',
  },
  (context) =>
    checkSequences(context, {
      count: 10,
      length: 6,
      draw: (random) => ({
        key: random.pick(['a', 'b']),
        times: random.pick([1, 4, 12, 110]),
        succeeds: random.chance(0.5),
        pauseMs: random.pick([0, 1000, 20_000]),
      }),
      play(bursts, tell) {
        const limiter = new RateLimiter()
        const bucket = new TokenBucket()
        const ownMs = new Map<string, number>()
        let nowMs = 0
        function fail(key: string): void {
          const own = ownMs.get(key) ?? 5
          const expected = Math.max(own, bucket.reserveMs(nowMs))
          const delayMs = limiter.delayMs(key, nowMs)
          // Code that rounds may be a millisecond off.
          if (!(Math.abs(delayMs - expected) <= 1)) expect(delayMs, `a delay of ${key}`).toBe(rounded(expected))
          ownMs.set(key, Math.min(own + own, 1_000_000))
        }
        for (const [index, { key, times, succeeds, pauseMs }] of bursts.entries()) {
          tell(`at ${nowMs} ms, ${key} fails ${times === 1 ? 'once' : `${times} times`}, and new-${index} once`)
          for (let count = 0; count < times; count++) fail(key)
          fail(`new-${index}`)
          nowMs += pauseMs
          if (!succeeds) continue
          tell(`forget ${key}`)
          limiter.forget(key)
          ownMs.delete(key)
        }
      },
    }),
)

labTest(
  'the queue counts the failures of a key until forget is called',
  {
    scenario: 'The key a fails three times, and also changes each time. Then it succeeds, and fails once more.',
    rule: 'Only forget resets the delay of a key. add, take and done do not, because they also happen between failures.',
    source: 'client-go util/workqueue/rate_limiting_queue.go',
  },
  () => {
    const queue = new Workqueue()
    const failAt = (nowMs: number) => {
      queue.add('a')
      queue.take(nowMs)
      const delayMs = queue.addRateLimited('a', nowMs)
      queue.done('a')
      return delayMs
    }
    expect([0, 1000, 2000].map(failAt), 'the delays').toEqual([5, 10, 20])
    queue.forget('a')
    expect(failAt(3000), 'the delay after forget').toBe(5)
  },
)
