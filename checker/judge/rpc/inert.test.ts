/** Values between judge and submission arrive unchanged, as plain data, or not at all. */
import { describe, expect, it } from 'vitest'
import { StatusError } from '#kit/api/status-error.ts'
import { isUnchanged } from './changes.ts'
import { COMPONENT_ERRORS } from './component-errors.ts'
import { decode, encode, type Lending, type Met, type Wire } from './inert.ts'
import { invoke } from './members.ts'
import { FIRST, Peer } from './peer.ts'
import { Promises } from './promises.ts'
import { MARK, settle, takeOver } from './settle.ts'

const nothing: Lending = {
  lend: () => 0,
  lent: () => undefined,
  borrowed: () => undefined,
  borrowFunction: (number) => `function ${number}`,
  borrowInstance: (number) => `instance ${number}`,
  isData: () => true,
  borrowData: (_, fields) => fields,
  borrowPromise: (number) => `promise ${number}`,
  allows: (name) => name === 'filter',
}
const cross = (value: unknown): unknown => decode(JSON.parse(JSON.stringify(encode(value, nothing))) as Wire, nothing)

describe('data', () => {
  it.each([
    ['plain data', { a: [1, 'two', null, true], b: { c: [] } }],
    ['what JSON does not know', [undefined, Number.NaN, Number.NEGATIVE_INFINITY, -0, 12n]],
    ['collections', [new Map([['a', new Set([1])]]), new Date(7), new Uint8Array([1, 2]), Buffer.from('text')]],
  ])('crosses: %s', (_, value) => {
    expect(cross(value)).toStrictEqual(value)
  })

  it('crosses as errors of known classes, without what a test runner would read', () => {
    const error = Object.assign(new StatusError(404, 'NotFound', 'no such pod'), { expected: 1, diff: 'forged' })
    const crossed = cross(error)
    expect(crossed).toBeInstanceOf(StatusError)
    expect(crossed).toMatchObject({ code: 404, reason: 'NotFound', message: 'no such pod' })
    expect(Object.keys(crossed as object)).not.toContain('diff')
  })

  it('knows the error classes of components', async () => {
    for (const [name, path] of Object.values(COMPONENT_ERRORS).flatMap(Object.entries)) {
      expect(await import(path as string), path as string).toHaveProperty(name as string)
    }
  })

  it('keeps "__proto__" a name like any other', () => {
    const crossed = cross(JSON.parse('{"__proto__": {"admin": true}}')) as { admin?: boolean }
    expect(crossed.admin).toBeUndefined()
    expect(Object.getPrototypeOf(crossed)).toBe(Object.prototype)
  })

  it('crosses as the fields of an instance, which can smuggle no function', () => {
    class Started {
      id = 'c1'
      describe = () => this.id
    }
    expect(cross([new Started()])).toStrictEqual([{ id: 'c1' }])
    expect(() => decode(['c', 1, { asymmetricMatch: ['f', 2] }], nothing)).toThrow('unexpected function')
    expect(() => decode({ asymmetricMatch: ['c', 1, ['f', 2]] }, nothing)).toThrow('unknown tag')
  })

  it('crosses with the values of its getters, which are plain properties on the other side', () => {
    class Started {
      id = 'c1'
      get ids(): string[] {
        return [this.id]
      }
      get next(): Started {
        return new Started()
      }
      get exitCode(): number {
        throw new Error('still running')
      }
    }
    const crossed = cross(new Started())
    expect(crossed).toEqual({ id: 'c1' })
    expect(Object.getOwnPropertyDescriptor(crossed, 'ids')?.value).toEqual(['c1'])
    expect(() => decode(['c', 1, {}, { asymmetricMatch: ['f', 2] }], nothing)).toThrow('unexpected function')
  })

  it('has functions only under expected names', () => {
    expect(cross({ filter: () => {} })).toEqual({ filter: 'function 0' })
    expect(() => cross({ asymmetricMatch: () => true })).toThrow('unexpected function "asymmetricMatch"')
  })

  it('is refused when it is nested too deeply or contains itself', () => {
    const loop: unknown[] = []
    loop.push(loop)
    expect(() => cross(loop)).toThrow('contains itself')
    const deep = JSON.parse(`${'["a",'.repeat(10_000)}1${']'.repeat(10_000)}`) as Wire
    expect(() => decode(deep, nothing)).toThrow('more than 100 levels')
  })

  it('is the same object when what was sent comes back', () => {
    const pod = { name: 'web' }
    const sent = [] as Met
    encode({ pod }, nothing, sent)
    expect(decode(['r', 1], nothing, [], sent)).toBe(pod)
  })
})

describe('what was lent', () => {
  it('can be called, and nothing else of it can be reached', () => {
    class Counter {
      count = 1
      set start(count: number) {
        this.count = count
      }
      increase(by: number) {
        this.count += by
      }
    }
    const counter = new Counter()
    invoke(counter, 'set start', [5])
    invoke(counter, 'increase', [2])
    expect(invoke(counter, 'get count', [])).toBe(7)
    for (const method of ['constructor', 'toString', 'get constructor', '__proto__', 'set count', 'set __proto__']) {
      expect(() => invoke(counter, method, [])).toThrow('nothing to call')
      expect(() => invoke(() => {}, method, ['return 1'])).toThrow('nothing to call')
    }
  })
})

describe('an argument that the code has changed', () => {
  it('is noticed at any depth', () => {
    const pods = [{ name: 'a', labels: new Map([['app', 'web']]) }]
    const wire = encode(pods, nothing)
    expect(isUnchanged(wire, pods)).toBe(true)
    pods[0]?.labels.set('app', 'db')
    expect(isUnchanged(wire, pods)).toBe(false)
  })

  it('is marked instead of taken over, except for the order of a list and the content of an empty one', () => {
    const a = { name: 'a' }
    const b = { name: 'b' }
    const list = [a, b]
    settle(list, [{ name: 'b' }, { name: 'a' }])
    expect(list).toEqual([b, a])
    const empty: string[] = []
    settle(empty, ['spec.colour'])
    expect(empty).toEqual(['spec.colour'])
    settle(a, { name: 'what the test expects' })
    expect(a).toEqual({ name: 'a', [MARK]: true })
    expect(() => settle(Object.freeze({}), {})).toThrow(TypeError)
  })

  it('is taken over where that is what the function is for, and stays the same object', () => {
    const spec: Record<string, unknown> = { replicas: 1, paused: true }
    const deployment = { spec, labels: new Map([['app', 'web']]) }
    takeOver(deployment, { spec: { replicas: 3 }, labels: new Map([['app', 'db']]) })
    expect(deployment).toEqual({ spec: { replicas: 3 }, labels: new Map([['app', 'db']]) })
    expect(deployment.spec).toBe(spec)
  })
})

describe('a call', () => {
  it('keeps frozen what the caller has frozen', () => {
    const asked: string[] = []
    const answered: string[] = []
    const pipe = { send: (text: string) => asked.push(text), receive: () => asked.shift(), close() {} }
    const options = { allows: () => true, settle, ended: () => new Error('ended') }
    const sort = (lists: { readonly pods: string[]; readonly nodes: string[] }) => {
      lists.pods.sort()
      return lists.nodes.sort()
    }
    const submission = new Peer({ ...pipe, send: (text) => answered.push(text) }, sort, options)
    const receive = () => {
      submission.serve()
      return answered.shift()
    }
    const judge = new Peer({ ...pipe, receive }, {}, options)
    const call = (nodes: readonly string[]) => judge.call(FIRST, '', [{ pods: ['b', 'a'], nodes }])
    expect(call(['2', '1'])).toEqual(['1', '2'])
    expect(() => call(Object.freeze(['2', '1']))).toThrow(TypeError)
  })
})

describe('a text', () => {
  it.each(['', '12 {"to": 1}', 'two\nlines', 'half of a pair: \ud83d'])('is answered as it is: %j', (text) => {
    const lines: string[] = []
    const pipe = { send: (sent: string) => lines.push(sent), receive: () => lines.shift(), close() {} }
    const options = { allows: () => true, settle, ended: () => new Error('ended') }
    const submission = new Peer(pipe, () => text, options)
    const receive = () => {
      submission.serve()
      return lines.shift()
    }
    expect(new Peer({ ...pipe, receive }, {}, options).call(FIRST, '', [])).toBe(text)
  })
})

describe('a promise', () => {
  it('settles on the other side when it has settled on its own', async () => {
    const own = new Promises()
    const other = new Promises()
    const tell = () =>
      other.settle(
        own.report((value) => value as Wire),
        (wire) => wire,
      )
    own.lend(1, Promise.resolve('done'))
    own.lend(2, Promise.reject('failed'))
    const borrowed = [other.borrow(1), other.borrow(2)]
    expect([own.areLent, other.areBorrowed]).toEqual([true, true])
    await new Promise((turned) => setImmediate(turned))
    tell()
    expect(await Promise.allSettled(borrowed)).toEqual([
      { status: 'fulfilled', value: 'done' },
      { status: 'rejected', reason: 'failed' },
    ])
    expect([own.areLent, other.areBorrowed]).toEqual([false, false])
  })
})
