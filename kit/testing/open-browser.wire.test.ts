/** Tests of pages wait without limits of their own, and share a page. Its crash must end their waits. */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { openBrowser } from './open-browser.ts'
import { describeWith } from './tools.ts'

describeWith(['chromium'], 'a page whose process is killed', () => {
  it('fails the command that waits, and later ones', async ({ onTestFinished }) => {
    const profile = mkdtempSync(join(tmpdir(), 'crashed-page-'))
    const { browser, page } = await openBrowser(profile)
    onTestFinished(async () => {
      await browser.close()
      rmSync(profile, { recursive: true, force: true })
    })
    const session = await browser.target().createCDPSession()
    const { processInfo } = await session.send('SystemInfo.getProcessInfo')
    for (const { type, id } of processInfo) if (type === 'renderer') process.kill(id, 'SIGKILL')
    await expect(page.evaluate('new Promise(() => {})')).rejects.toThrow()
    await expect(async () => page.reload()).rejects.toThrow()
  })
})
