/**
 * The submission, as the modules of `remote-files.ts` see it in the judge. Each test file has its own, with its own sandbox,
 * which the judge's main thread starts on request.
 */
import { join } from 'node:path'
import { BroadcastChannel } from 'node:worker_threads'
import { expect } from 'vitest'
import { simulateGlobalsIn } from '#kit/simulated-globals.ts'
import { waitAlsoFor } from '#simulation/event-loop.ts'
import { FIRST, Peer } from './peer.ts'
import { makePipes, openPipe } from './pipe.ts'
import { findMap } from './places.ts'
import { PROGRAM_FOLDER } from './program-name.ts'
import { Rejections } from './rejections.ts'
import { CALL, REQUESTS, type SandboxRequest } from './requests.ts'
import { settle, takeOver } from './settle.ts'

/** Much longer than any correct answer. */
const MAX_ANSWER_BYTES = 16 * 1024 * 1024

/** While promises are pending, the judge polls the sandbox: so often without a pause, and then with pauses. */
const EAGER_TURNS = 100
const PAUSE_MS = 2

/** Keys of tables, such as the scheduler's hints. Neither JavaScript nor Vitest looks for a function under such a name. */
const PLUGIN_NAME = /^[A-Z][A-Za-z]*$/

type AnyFunction = (...args: unknown[]) => unknown

export interface LearnersFile {
  function(name: string): AnyFunction
  /** A function whose result is the change of its arguments. */
  procedure(name: string): AnyFunction
  class(name: string): new (...args: unknown[]) => object
  value(name: string): unknown
}

export interface Component {
  /** Rejects if the learner's file cannot be loaded. */
  load(path: string): Promise<LearnersFile>
  /** Ends the sandbox. Later calls from the test file fail. */
  close(): void
}

let opened: Component | undefined

/**
 * @param pipesFolder the folder for the pipes
 * @param methods names that properties with functions may have
 */
export function component(pipesFolder: string, methods: readonly string[]): Component {
  opened ??= openComponent(pipesFolder, new Set(methods))
  return opened
}

export function closeComponent(): void {
  opened?.close()
}

function openComponent(pipesFolder: string, methods: ReadonlySet<string>): Component {
  findMap(join(pipesFolder, PROGRAM_FOLDER))
  const folder = makePipes(pipesFolder)
  const pipe = openPipe(folder, 'judge', MAX_ANSWER_BYTES)
  const flags = new Int32Array(new SharedArrayBuffer(12))
  const channel = new BroadcastChannel(REQUESTS)
  channel.postMessage({ folder, file: expect.getState().testPath ?? '', flags } satisfies SandboxRequest)
  channel.close()
  const peer = new Peer(pipe, new Rejections(), {
    allows: (name) => methods.has(name) || PLUGIN_NAME.test(name),
    settle,
    ended() {
      Atomics.store(flags, CALL.unanswered, 1)
      return new Error('the code has ended its process')
    },
    running(is) {
      Atomics.add(flags, CALL.number, 1)
      Atomics.store(flags, CALL.running, is ? 1 : 0)
      if (!is) keepTurning()
    },
  })
  const ask = (method: string, ...args: unknown[]) => peer.call(FIRST, method, args)
  let closed = false
  let turning = false
  let turns = 0
  let isSimulated = false
  waitAlsoFor(() => {
    isSimulated = true
    return peer.runPromises()
  })
  simulateGlobalsIn((seed, instead) => {
    ask('simulateGlobals', seed, instead)
    return () => void ask('endSimulation')
  })
  const keepTurning = () => {
    if (turning || closed) return
    if (!peer.hasPromises) {
      turns = 0
      return
    }
    turning = true
    const next = (turn: () => void) => (++turns < EAGER_TURNS ? setImmediate(turn) : setTimeout(turn, PAUSE_MS))
    next(() => {
      turning = false
      try {
        if (isSimulated) peer.runPromises()
        else ask('turn')
        keepTurning()
      } catch {
        // The sandbox has ended, and its pending promises are rejected.
      }
    })
  }
  return {
    async load(path) {
      await ask('load', path, [...methods])
      return {
        function(name) {
          const standIn = named(name, (...args: unknown[]) => ask('call', path, name, ...args))
          return Object.assign(standIn, { toString: () => String(ask('text', path, name)) })
        },
        procedure: (name) => named(name, (...args) => peer.call(FIRST, 'call', [path, name, ...args], takeOver)),
        value: (name) => ask('value', path, name),
        class(name) {
          // The result of `new` is the object that the constructor returns.
          return named(name, function construct(...args: unknown[]) {
            return ask('construct', path, name, ...args)
          }) as unknown as new (
            ...args: unknown[]
          ) => object
        },
      }
    },
    close() {
      closed = true
      waitAlsoFor(undefined)
      simulateGlobalsIn(undefined)
      pipe.close()
    },
  }
}

function named<T extends AnyFunction>(name: string, standIn: T): T {
  return Object.defineProperty(standIn, 'name', { value: name })
}
