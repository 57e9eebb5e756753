/**
 * The program in the sandbox: loads the submission's files on request of the judge, and calls their exports. `bundle-submission.ts`
 * bundles it with the submission's files, as the module `submission:files`.
 */
import { files } from 'submission:files'
import { realSetImmediate } from '#kit/real-time.ts'
import { type EndSimulation, type Instead, simulateGlobals } from '#kit/simulated-globals.ts'
import { hasMethodAmong } from './members.ts'
import { FIRST, Peer } from './peer.ts'
import { openPipe } from './pipe.ts'
import { forwardRejections } from './rejections.ts'

type Exports = Readonly<Record<string, unknown>>

/** Later calls of `console.log` and the like do nothing, so that a forgotten one costs neither time nor memory. */
const MAX_PRINTS = 1_000

/** The names of the methods that the judge may call. */
let knownMethods: readonly string[] = []

/** The requests of the judge. Paths are relative to `src`. */
class Submission {
  readonly #loaded = new Map<string, Exports>()
  #endSimulation: EndSimulation | undefined

  /** Rejects with the error that the file throws while it loads. */
  async load(path: string, methods: readonly string[]): Promise<void> {
    knownMethods = methods
    this.#loaded.set(path, await files[path]!())
  }

  /** Constants, and the objects that hold a plugin. */
  value(path: string, name: string): unknown {
    return this.#exports(path)[name]
  }

  call(path: string, name: string, ...args: unknown[]): unknown {
    return Reflect.apply(this.#functionOf(path, name), undefined, args)
  }

  /** The text of a function, which shows its parameters. */
  text(path: string, name: string): string {
    return String(this.#functionOf(path, name))
  }

  construct(path: string, name: string, ...args: unknown[]): unknown {
    return Reflect.construct(this.#functionOf(path, name), args)
  }

  simulateGlobals(seed: number, instead: Instead): void {
    this.#endSimulation = simulateGlobals(seed, instead)
  }

  endSimulation(): void {
    this.#endSimulation?.()
  }

  /** Gives promises time to settle. The answer names those that have. */
  turn(): void {}

  #functionOf(path: string, name: string): (...args: unknown[]) => unknown {
    const value = this.#exports(path)[name]
    if (typeof value === 'function') return value as (...args: unknown[]) => unknown
    throw new TypeError(`${path} does not export ${name}`)
  }

  #exports(path: string): Exports {
    const exports = this.#loaded.get(path)
    if (!exports) throw new Error(`${path} has not been loaded`)
    return exports
  }
}

let prints = 0
for (const name of ['log', 'info', 'debug', 'warn', 'error', 'dir', 'table', 'trace'] as const) {
  const print = console[name]
  console[name] = (...values: unknown[]) => {
    if (prints++ < MAX_PRINTS) Reflect.apply(print, console, values)
  }
}

const peer = new Peer(openPipe(process.argv[2]!, 'submission'), new Submission(), {
  allows: () => true,
  isData: (instance) => !hasMethodAmong(instance, knownMethods),
  settle: () => {},
  passesPromises: true,
  ended: () => new Error('the judge is gone'),
})
forwardRejections((error) => peer.call(FIRST, 'reject', [error]) as () => void)
while (peer.serve()) {
  // Promises settle only when the event loop runs.
  if (peer.shouldRunPromises) await new Promise((turned) => realSetImmediate(turned))
  peer.reportIdle()
}
process.exit(0)
