/** Node's global variables that a browser lacks. */
import { Buffer } from 'buffer'
import { useQuickTexts } from './quick-texts.ts'
import { setImmediate } from './set-immediate.ts'

const process = {
  env: {},
  argv: [],
  platform: 'linux',
  version: 'v26.0.0',
  versions: { node: '20.19.0' },
  cwd: () => '/',
  on() {},
  nextTick: (run: (...values: unknown[]) => void, ...values: unknown[]) => queueMicrotask(() => run(...values)),
}

useQuickTexts(Buffer)
Object.assign(globalThis, { Buffer, global: globalThis, process, setImmediate })

// Safari lacks the symbols of `using`.
for (const name of ['dispose', 'asyncDispose']) {
  if (!(name in Symbol)) Object.assign(Symbol, { [name]: Symbol.for(`Symbol.${name}`) })
}
