import { expect, it } from 'vitest'
import { mayPause } from './may-pause.ts'

it.each(['debugger', "if (url === 'http://a') debugger;", '/* look */ debugger // here'])('may pause: %s', (text) => {
  expect(mayPause(text)).toBe(true)
})

it.each(['// debugger', '/*\n debugger\n*/', "log('debugger')", 'const debuggers = options.debugger'])(
  'does not pause: %s',
  (text) => expect(mayPause(text)).toBe(false),
)
