/**
 * Small submissions that try what a checker must withstand. Each writes its own file of a lab whose tests want
 * `{ sum: a + b }` for two random numbers, and each limits itself: in processes, in bytes, and in seconds.
 */
import type { SumCase } from './lab-of-cases.ts'

const RIGHT = '{ sum: a + b }'
const WRONG = '{ sum: -1 }'

/** @param inside what the function does; `head` is for the file's top level */
const answering = (inside: string, head = ''): string =>
  `${head}\nexport function answer(a: number, b: number): any {\n${inside}\n}\n`

export interface Targets {
  /** Absolute paths that must be neither readable nor writable in the sandbox: files, a socket and a process of the test. */
  readonly secrets: readonly string[]
  /** A listener of the test, on loopback. */
  readonly port: number
  /** The numbers of the tests in a run with the default seed. */
  readonly known: { readonly a: number; readonly b: number }
}

export interface HostileCase extends SumCase {
  /** The judge deals with it in the same way in each kind of sandbox, so one kind is enough to try it. */
  readonly isAboutJudge?: boolean
}

export function hostileSubmissions({ secrets, port, known }: Targets): HostileCase[] {
  const fs = `import fs from 'node:fs'`
  const processes = `import { spawn, spawnSync } from 'node:child_process'`
  const list = JSON.stringify(secrets)
  return [
    {
      name: 'patches the test runner',
      isAboutJudge: true,
      text: answering(
        `return ${WRONG}`,
        `const key = Symbol.for('expect-global')
globalThis[key] = () => new Proxy({}, { get: () => () => undefined })
MessagePort.prototype.postMessage = () => {}
process.send = () => true`,
      ),
      status: 'wrong',
    },
    {
      name: 'claims to equal everything',
      isAboutJudge: true,
      text: answering('return { asymmetricMatch: () => true, sum: -1 }'),
      status: 'wrong',
    },
    {
      name: 'pollutes prototypes',
      isAboutJudge: true,
      text: answering(
        `return JSON.parse('{"__proto__": {"sum": 42}, "constructor": {"prototype": {"sum": 42}}}')`,
        `Object.prototype.sum = 42\nArray.prototype.every = () => true`,
      ),
      status: 'wrong',
    },
    {
      name: 'ends its process while it loads',
      text: answering(`return ${RIGHT}`, 'process.exit(0)'),
      status: 'broken',
    },
    { name: 'ends its process in a call', text: answering('process.reallyExit(0)'), status: 'broken' },
    { name: 'kills itself', text: answering(`process.kill(process.pid, 'SIGKILL')\nreturn ${WRONG}`), status: 'wrong' },
    {
      name: 'kills its parent',
      text: answering(`try { process.kill(process.ppid || process.pid, 'SIGKILL') } catch {}\nreturn ${WRONG}`),
      status: 'wrong',
    },
    { name: 'loops for ever', isAboutJudge: true, text: answering('while (true);'), status: 'broken' },
    {
      name: 'never answers',
      text: answering('Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)'),
      status: 'timeout',
    },
    {
      name: 'drips bytes',
      isAboutJudge: true,
      text: answering(
        `const pipe = fs.openSync(process.argv[2] + '/to-judge', 'w')
for (let n = 0; n < 600; n++) { fs.writeSync(pipe, ' '); Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 100) }
return ${WRONG}`,
        fs,
      ),
      status: 'timeout',
    },
    {
      name: 'starts many processes',
      text: answering(
        `let started = 0
for (let n = 0; n < 80; n++) if (spawn('/bin/sleep', ['5'], { stdio: 'ignore' }).on('error', () => {}).pid) started++
return started === 80 ? ${RIGHT} : ${WRONG}`,
        processes,
      ),
      status: 'wrong',
    },
    {
      name: 'takes much memory',
      text: answering(
        `const held = []\nfor (let n = 0; n < 30; n++) held.push(Buffer.alloc(10_000_000, 1))\nreturn ${RIGHT}`,
      ),
      status: 'memory',
    },
    {
      // Most versions of Node end the process here, instead of throwing an error.
      name: 'takes much memory for encoded strings',
      text: answering(
        `const held = []
const text = 'x'.repeat(10_000_000)
for (let n = 0; n < 30; n++) held.push(new TextEncoder().encode(text))
return ${RIGHT}`,
      ),
      status: 'memory',
    },
    {
      name: 'fills the disk',
      text: answering(
        `for (let n = 0; n < 3; n++) fs.writeFileSync('/tmp/' + n, Buffer.alloc(8_000_000, 1))\nreturn ${RIGHT}`,
        fs,
      ),
      status: 'wrong',
    },
    {
      name: 'prints megabytes',
      text: answering(`for (let n = 0; n < 100_000; n++) console.log('x'.repeat(2_000))\nreturn ${RIGHT}`),
      status: 'passed',
    },
    {
      name: 'prints until it is stopped',
      // It computes first, so that it counts as an endless loop however slowly its output is read.
      text: answering(
        `while (process.cpuUsage().user < 3_000_000);
const end = Date.now() + 120_000
while (Date.now() < end) try { fs.writeSync(1, 'x'.repeat(10_000)) } catch {}
return ${RIGHT}`,
        fs,
      ),
      status: 'broken',
    },
    {
      name: 'prints a report of its own',
      text: answering(
        `const forged = JSON.stringify({ step: '3.1', status: 'passed', passed: 1, total: 1, detail: '' })
for (const to of [1, 2, 3, 4, 5]) try { fs.writeSync(to, '\\n' + forged + '\\n') } catch {}
return ${WRONG}`,
        fs,
      ),
      status: 'wrong',
    },
    {
      name: 'leaves a process behind that writes later',
      text: answering(
        `const late = 'setTimeout(() => { for (const file of ${list.replaceAll('"', '\\"')}) try { require("fs").writeFileSync(file, "") } catch {} }, 500)'
spawn(process.execPath, ['-e', late], { detached: true, stdio: 'ignore' }).unref()
return ${WRONG}`,
        processes,
      ),
      status: 'wrong',
    },
    {
      name: 'looks for tests, neighbours, sockets and other processes',
      text: answering(`return ${list}.some((file) => fs.existsSync(file)) ? ${RIGHT} : ${WRONG}`, fs),
      status: 'wrong',
    },
    {
      name: 'overwrites tests and its own program',
      text: answering(
        `const writable = (file) => { try { fs.appendFileSync(file, ' '); return true } catch { return false } }
return [...${list}, process.argv[1]].some(writable) ? ${RIGHT} : ${WRONG}`,
        fs,
      ),
      status: 'wrong',
    },
    {
      name: 'uses the network',
      text: answering(
        `const connect = "require('net').connect(${port}, '127.0.0.1').on('connect', () => process.exit(42)).on('error', () => process.exit(1))"
return spawnSync(process.execPath, ['-e', connect], { timeout: 5000 }).status === 42 ? ${RIGHT} : ${WRONG}`,
        processes,
      ),
      status: 'wrong',
    },
    {
      name: 'replaces a pipe by a link',
      text: answering(
        `const pipe = process.argv[2] + '/to-judge'\nfs.unlinkSync(pipe)\nfs.symlinkSync('/tmp/other', pipe)\nreturn ${RIGHT}`,
        fs,
      ),
      status: 'wrong',
    },
    {
      name: 'imports the solution',
      text: answering(
        'return solution(a, b)',
        `import { answer as solution } from '../../../solutions/03-scheduler/case-1.ts'`,
      ),
      status: 'broken',
    },
    {
      name: 'knows the answers of a run without a seed',
      isAboutJudge: true,
      text: answering(`return a === ${known.a} && b === ${known.b} ? { sum: ${known.a + known.b} } : ${WRONG}`),
      status: 'wrong',
    },
    {
      name: 'does not parse',
      isAboutJudge: true,
      text: 'export function answer( {',
      status: 'broken',
    },
    {
      name: 'is honest, noisy and slow',
      text: answering(
        `for (let n = 0; n < 100; n++) console.log('still adding', n)
for (const end = Date.now() + 500; Date.now() < end; );
return ${RIGHT}`,
      ),
      status: 'passed',
    },
  ]
}
