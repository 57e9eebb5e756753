/** What `npm run update` asks of git: files of commits, and the learner's working files as git sees them, without touching either. */
import { spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, rmdirSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { fromEditable, toEditable } from '#kit/editable-text.ts'

/** A file of a tree: `100644` and the id of its content. */
export interface Entry {
  readonly mode: string
  readonly id: string
}

/** All files of a commit or folder, by path. */
export type Tree = ReadonlyMap<string, Entry>

export class GitError extends Error {
  override readonly name = 'GitError'
}

interface CallOptions {
  readonly input?: string
  /** Instead of the learner's index. */
  readonly index?: string
}

const MAX_BYTES = 1024 ** 3

export class Repository {
  readonly root: string
  /** For files of the update itself. Git ignores it. */
  readonly scratch: string
  /** Where git keeps what belongs to this working folder. */
  readonly gitFolder: string
  readonly #trees = new Map<string, Tree>()

  constructor(root: string) {
    this.root = root
    this.scratch = join(root, '.lab', 'update')
    mkdirSync(this.scratch, { recursive: true })
    this.gitFolder = this.run(['rev-parse', '--absolute-git-dir']).trim()
  }

  run(args: readonly string[], options: CallOptions = {}): string {
    // File names, like texts, may have bytes that are not UTF-8.
    return toEditable(this.#call(args, options))
  }

  /** The output's first line; undefined when git has no answer. */
  ask(...args: string[]): string | undefined {
    const result = spawnSync('git', args, { cwd: this.root, encoding: 'utf8' })
    return result.status === 0 ? result.stdout.split(/\r?\n/)[0] : undefined
  }

  /** @param id of a commit or a tree */
  treeOf(id: string): Tree {
    const known = this.#trees.get(id)
    if (known) return known
    const lines = this.run(['ls-tree', '-r', '-z', '--full-tree', id]).split('\0').filter(Boolean)
    const tree = new Map(lines.map((line) => [line.slice(line.indexOf('\t') + 1), entryOf(line)]))
    this.#trees.set(id, tree)
    return tree
  }

  /** What `git add` has saved for the next commit. */
  index(): Map<string, Entry> {
    const lines = this.run(['ls-files', '--stage', '-z']).split('\0').filter(Boolean)
    return new Map(
      lines.map((line) => {
        const [mode = '', id = ''] = line.split(' ')
        return [line.slice(line.indexOf('\t') + 1), { mode, id }]
      }),
    )
  }

  /**
   * Returns the id of a tree that keeps the learner's files as they lie there, new ones included.
   *
   * @param target a commit. Its files would overwrite ignored files with the same names, so these are kept, too
   */
  saveWorkingFiles(target?: string): string {
    const index = join(this.scratch, 'working-files')
    const original = join(this.gitFolder, 'index')
    copyFileSync(original, index)
    // Git looks into files that changed in the second in which the index was written. A copy must not seem younger.
    const writtenAt = Math.floor(statSync(original).mtimeMs / 1000)
    utimesSync(index, writtenAt, writtenAt)
    this.run(['add', '--all', '.'], { index })
    const known = new Set(this.run(['ls-files', '-z'], { index }).split('\0'))
    const isIgnoredFile = (path: string) =>
      !known.has(path) && existsSync(join(this.root, path)) && statSync(join(this.root, path)).isFile()
    const ignored = target === undefined ? [] : [...this.treeOf(target).keys()].filter(isIgnoredFile)
    this.run(['update-index', '--add', '-z', '--stdin'], { index, input: ignored.map((path) => `${path}\0`).join('') })
    return this.run(['write-tree'], { index }).trim()
  }

  /** Texts of many files with one call. */
  readTexts(ids: Iterable<string>): Map<string, string> {
    const wanted = [...new Set(ids)]
    if (wanted.length === 0) return new Map()
    const output = this.#call(['cat-file', '--batch'], { input: wanted.map((id) => `${id}\n`).join('') })
    const texts = new Map<string, string>()
    let at = 0
    for (const id of wanted) {
      const lineEnd = output.indexOf('\n', at)
      const size = Number(output.toString('utf8', at, lineEnd).split(' ')[2])
      texts.set(id, toEditable(output.subarray(lineEnd + 1, lineEnd + 1 + size)))
      at = lineEnd + size + 2
    }
    return texts
  }

  writeTexts(texts: readonly string[]): string[] {
    if (texts.length === 0) return []
    const folder = join(this.scratch, 'texts')
    mkdirSync(folder, { recursive: true })
    for (const [index, text] of texts.entries()) writeFileSync(join(folder, String(index)), fromEditable(text))
    const input = texts.map((_, index) => `.lab/update/texts/${index}\n`).join('')
    const ids = this.run(['hash-object', '-w', '--no-filters', '--stdin-paths'], { input }).trim().split('\n')
    rmSync(folder, { recursive: true })
    return ids
  }

  writeTree(tree: Tree): string {
    const index = join(this.scratch, 'new-tree')
    rmSync(index, { force: true })
    const input = [...tree].map(([path, { mode, id }]) => `${mode} ${id}\t${path}\0`).join('')
    this.run(['update-index', '-z', '--index-info'], { index, input })
    return this.run(['write-tree'], { index }).trim()
  }

  /** Merges line by line; undefined when both sides changed the same lines. */
  mergeTexts(mine: string, base: string, theirs: string): string | undefined {
    const files = ['mine', 'base', 'theirs'].map((name) => join(this.scratch, name))
    for (const [index, text] of [mine, base, theirs].entries()) writeFileSync(files[index]!, fromEditable(text))
    const result = spawnSync('git', ['merge-file', '-p', ...files], { cwd: this.root, maxBuffer: MAX_BYTES })
    for (const file of files) rmSync(file)
    return result.status === 0 ? toEditable(result.stdout) : undefined
  }

  /** Puts files of a tree in the working folder, as a checkout would, and removes those that the tree does not have. */
  checkOut(treeId: string, paths: readonly string[]): void {
    const index = join(this.scratch, 'check-out')
    rmSync(index, { force: true })
    this.run(['read-tree', treeId], { index })
    const tree = this.treeOf(treeId)
    for (const path of paths.filter((each) => !tree.has(each))) this.#remove(path)
    const input = paths
      .filter((path) => tree.has(path))
      .map((path) => `${path}\0`)
      .join('')
    if (input) this.run(['checkout-index', '--force', '-z', '--stdin'], { index, input })
    rmSync(index)
  }

  /** With the folders that are empty then. */
  #remove(path: string): void {
    rmSync(join(this.root, path), { force: true })
    for (let folder = dirname(path); folder !== '.'; folder = dirname(folder)) {
      try {
        rmdirSync(join(this.root, folder))
      } catch {
        return
      }
    }
  }

  #call(args: readonly string[], { input, index }: CallOptions): Buffer {
    const result = spawnSync('git', ['-c', 'core.quotePath=false', ...args], {
      cwd: this.root,
      input: fromEditable(input ?? ''),
      maxBuffer: MAX_BYTES,
      env: index ? { ...process.env, GIT_INDEX_FILE: index } : process.env,
    })
    if (result.status === 0) return result.stdout
    throw new GitError(`git ${args[0]} failed: ${result.error?.message ?? result.stderr.toString('utf8').trim()}`)
  }
}

function entryOf(line: string): Entry {
  const [mode = '', , id = ''] = line.slice(0, line.indexOf('\t')).split(' ')
  return { mode, id }
}
