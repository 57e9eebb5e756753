/**
 * The commands of the documentation, run as a learner runs them: in a clone of a version that knows nothing of updates.
 *
 * @module-tag slow
 */
import { execFileSync, execSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { repositoryRoot as root } from '#kit/repository-root.ts'

const QUEUE = 'labs/03-scheduler/src/queue.ts'
const BOOTSTRAP = 'kit/workshop/update/take-version.mjs'

let folder: string
let kit: string
let clone: string

const env = {
  ...process.env,
  GIT_AUTHOR_NAME: 'Ada',
  GIT_AUTHOR_EMAIL: 'ada@example.org',
  GIT_COMMITTER_NAME: 'Ada',
  GIT_COMMITTER_EMAIL: 'ada@example.org',
  GIT_CONFIG_GLOBAL: join(tmpdir(), 'no-such-file'),
}
const git = (cwd: string, ...args: string[]) => execFileSync('git', args, { cwd, env, encoding: 'utf8' }).trimEnd()

function commit(message: string): void {
  git(kit, 'add', '--all')
  git(kit, 'commit', '--quiet', '--message', message)
}

beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'update-commands-'))
  kit = join(folder, 'kit')
  clone = join(folder, 'clone')
  git(folder, 'init', '--quiet', '--initial-branch=main', kit)
  mkdirSync(join(kit, QUEUE, '..'), { recursive: true })
  writeFileSync(join(kit, '.gitignore'), '.lab/\nnode_modules\n')
  writeFileSync(join(kit, QUEUE), 'export const queue = []\n')
  commit('Old')
  git(folder, 'clone', '--quiet', '--origin', 'origin', kit, clone)
  const folders = ['kit/core', 'kit/course', 'kit/loading', 'kit/terminal', 'kit/workshop', 'cli']
  for (const path of ['package.json', 'extras/list.mjs', ...folders]) {
    cpSync(join(root, path), join(kit, path), { recursive: true })
  }
  writeFileSync(join(kit, QUEUE), 'export const queue = []\nexport const size = 0\n')
  commit('New')
  symlinkSync(join(root, 'node_modules'), join(clone, 'node_modules'), 'junction')
})

afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('the commands that take a new version', () => {
  it('are in the documentation, and update an old clone with its work', () => {
    const commands = /^git fetch .*\n(git show .*)$/m.exec(readFileSync(join(root, 'docs/upgrading.md'), 'utf8'))
    writeFileSync(join(clone, QUEUE), 'export const queue = [1]\n')
    const output = commands![0]
      .split('\n')
      .map((line) => execSync(line, { cwd: clone, env, encoding: 'utf8', stdio: 'pipe' }))
    expect(output.join('')).toContain('You have the new version.')
    expect(git(clone, 'rev-parse', 'HEAD')).toBe(git(kit, 'rev-parse', 'HEAD'))
    expect(readFileSync(join(clone, QUEUE), 'utf8')).toBe('export const queue = [1]\n\nexport const size = 0\n')
  })

  it('are `npm run update` from then on', () => {
    writeFileSync(join(kit, 'news.md'), 'More.\n')
    commit('Newer')
    const start = join(clone, 'cli/start.mjs')
    const output = execFileSync(process.execPath, [start, 'update'], {
      cwd: clone,
      env,
      encoding: 'utf8',
      stdio: 'pipe',
    })
    expect(output).toContain('You have the new version.')
    expect(readFileSync(join(clone, 'news.md'), 'utf8')).toBe('More.\n')
  })

  it('say where they have looked, ask the remote upstream of a fork, and remember a named remote', () => {
    const update = (...args: string[]) =>
      spawnSync(process.execPath, ['cli/start.mjs', 'update', ...args], { cwd: clone, env, encoding: 'utf8' })
    const fork = join(folder, 'fork')
    git(folder, 'clone', '--quiet', '--bare', kit, fork)
    git(clone, 'remote', 'set-url', 'origin', fork)
    git(kit, 'branch', '--move', 'trunk')
    writeFileSync(join(kit, 'news.md'), 'Even more.\n')
    commit('Newest')
    expect(update().stdout).toMatch(/^The branch main of origin has nothing new\.\n.*npm run update -- ADDRESS/)

    git(clone, 'remote', 'add', 'upstream', join(folder, 'gone'))
    expect(update()).toMatchObject({
      status: 1,
      stderr: expect.stringContaining('Cannot look for a new version in upstream'),
    })
    git(clone, 'remote', 'set-url', 'upstream', kit)
    expect(update().status).toBe(0)
    expect(readFileSync(join(clone, 'news.md'), 'utf8')).toBe('Even more.\n')

    git(clone, 'remote', 'remove', 'upstream')
    update(kit)
    expect(update().stdout).toContain(`The branch trunk of ${kit} has nothing new.`)
  })

  it('install missing packages as every command does, and change nothing if that fails', () => {
    const fresh = join(folder, 'fresh')
    git(folder, 'clone', '--quiet', kit, fresh)
    writeFileSync(join(kit, 'news.md'), 'The latest.\n')
    commit('Latest')
    const npm = join(folder, 'npm.js')
    writeFileSync(npm, "console.error(process.argv.join(' '), process.env.npm_config_allow_scripts); process.exit(1)")
    const { status, stderr } = spawnSync(process.execPath, ['cli/start.mjs', 'update'], {
      cwd: fresh,
      env: { ...env, npm_execpath: npm, npm_config_allow_scripts: 'sharp' },
      encoding: 'utf8',
    })
    expect(stderr).toMatch(/--ignore-scripts .* undefined\n\nThe installation failed/)
    expect(status).toBe(1)
    expect(git(fresh, 'status', '--short')).toBe('')
  })

  it('refuse a kit inside a larger repository, also if an old version fetches the updater', () => {
    const outer = join(folder, 'outer')
    const inner = join(outer, 'course', 'k8s')
    git(folder, 'init', '--quiet', outer)
    git(kit, 'checkout-index', '--all', `--prefix=${inner}/`)
    const run = (cwd: string, args: string[], input = '') =>
      spawnSync(process.execPath, args, { cwd, env, input, encoding: 'utf8' })
    const refusal = { status: 1, stderr: expect.stringMatching(/^The kit .* would overwrite.* Nothing has changed/) }

    expect(run(inner, ['cli/start.mjs', 'update', kit])).toMatchObject(refusal)
    expect(existsSync(join(outer, '.git', 'FETCH_HEAD'))).toBe(false)

    git(outer, 'fetch', '--quiet', kit, 'HEAD')
    for (const cwd of [outer, inner, join(inner, 'labs')]) {
      expect(run(cwd, ['--input-type=module', '-'], readFileSync(join(root, BOOTSTRAP), 'utf8'))).toMatchObject(refusal)
    }
    expect(git(outer, 'status', '--short')).toBe('?? course/')
  })

  it('work in a pipe that passes only ASCII, as in Windows PowerShell', () => {
    expect(readFileSync(join(root, BOOTSTRAP), 'utf8')).toMatch(/^[\n\x20-\x7e]*$/)
  })
})
