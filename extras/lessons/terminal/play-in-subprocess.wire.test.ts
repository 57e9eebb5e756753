/**
 * The terminal's player survives whatever the learner's file is or does, and the next run is not affected.
 *
 * @module-tag slow
 * @module-tag own-process
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readCheckpoints } from '../engine/checkpoints.ts'
import { hasPassed } from '../engine/played.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { printRun } from './lesson-screen.ts'
import { createLessonPlayer } from './play-in-subprocess.ts'
import { processStarter } from './start-process.ts'

const chapter = readChapters(root)[0]!
const lesson = chapter.lessons[0]!
const right = readCheckpoints(root, chapter)[1]!
const folder = mkdtempSync(join(tmpdir(), 'play-in-subprocess-'))
const path = join(folder, 'small-scheduler.ts')
const player = createLessonPlayer(root)

afterAll(() => {
  player.close()
  rmSync(folder, { recursive: true, force: true })
})

function play(content: string | Buffer) {
  writeFileSync(path, content)
  return player.play({ chapter, lesson, path })
}

it.each(['throw new Error("late")', 'for (;;) {}'])(
  'is not harmed by a timer that fires late and does %s',
  async (body) => {
    const timer = `globalThis.lateTimer = () => { ${body} }\nsetTimeout(lateTimer, 1e9)`
    expect(hasPassed(await play(`${right}\n${timer}`))).toBe(true)
    // If the process is still the same, the timer fires now.
    expect(hasPassed(await play(`${right}\nglobalThis.lateTimer?.()`))).toBe(true)
  },
)

it('says so if the code ends its process, and goes on', async () => {
  expect(await play(`${right}\nprocess.exit()`)).toMatchObject({ problem: expect.stringContaining('process.exit') })
  expect(hasPassed(await play(right))).toBe(true)
})

it('waits at a breakpoint for as long as it takes, and ends silent code only without a debugger', async () => {
  const silentSecondsWith = async (nodeOptions: string) => {
    vi.stubEnv('NODE_OPTIONS', nodeOptions)
    const start = processStarter(root, 'play-program.ts', 1)
    const child = start(
      () => {},
      () => {},
    )
    vi.unstubAllEnvs()
    await child.ask({ chapter, lesson, text: right })
    child.end()
    return child.silentSeconds
  }
  expect(await silentSecondsWith('--inspect=127.0.0.1:0')).toBe(Number.POSITIVE_INFINITY)
  expect(await silentSecondsWith('')).toBeLessThan(Number.POSITIVE_INFINITY)
})

it('reads UTF-16 with the line ends of Windows', async () => {
  const played = await play(Buffer.from(`\uFEFF${right.replaceAll('\n', '\r\n')}`, 'utf16le'))
  expect(hasPassed(played)).toBe(true)
})

it('says so if the file is gone', async () => {
  rmSync(path)
  expect(await player.play({ chapter, lesson, path })).toMatchObject({
    problem: expect.stringContaining('cannot be read'),
  })
})

it.each([
  "throw new Error('\\x1b[2J')",
  "console.log('\\x1b[2J'); await bind(pod, '\\x1b[2J')",
  "context.log.info('\\x9b2J \\x1b[2J'); await bind(pod, 'node-1')",
  'await bind(pod, \x1b[2J)',
])('shows escape codes as text: %j', async (line) => {
  const played = await play(right.replace(/await bind\(.*/, line))
  const write = vi.spyOn(process.stdout, 'write').mockReturnValue(true)
  printRun(played, lesson, chapter.file)
  const output = write.mock.calls.join('')
  write.mockRestore()
  expect(output).toContain('\\u001b[2J')
  for (const code of ['\x1b[2J', '\x9b']) expect(output).not.toContain(code)
})
