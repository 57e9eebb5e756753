/**
 * The judge's side of `bundle-submission.ts`. A step that fails needs a program for each of its parts, and a sandbox takes
 * longer to start than esbuild takes for a program. So one sandbox makes all programs of a judge, one after the other.
 *
 * Guarantee: between two programs, its folder holds only given code. So a program never has a file of an earlier one.
 */
import { closeSync, constants, existsSync, openSync, readFileSync, realpathSync, rmSync, writeSync } from 'node:fs'
import { Socket } from 'node:net'
import { join } from 'node:path'
import { readFiles, writeFiles } from '#kit/system/file-tree.ts'
import { LAB_OF } from '#loading/lab-of.ts'
import { BUNDLER } from '../judge-program.ts'
import type { Isolation } from '../sandbox/isolate.ts'
import { NoSandbox, ownerOf, type Sandbox } from '../sandbox/sandbox.ts'
import { makePipes, TO_JUDGE, TO_SUBMISSION } from './pipe.ts'
import { plainSource } from './plain-source.ts'
import { type Bundle, ENTRY, LAB_FILE, PROGRAM, TREE } from './program-name.ts'

/** A hundred times the size of a lab. */
const MAX_LENGTH = 32 * 1024 * 1024

/** What to bundle together with the learner's files. */
export interface Recipe {
  /** The text of the first module, which lies at the root of the tree. */
  readonly entry: string
  /** The files that it needs besides the lab's given code and the kit's core, from the root. */
  readonly files: readonly string[]
  readonly hasSourceMap: boolean
}

export class Bundler {
  readonly #root: string
  readonly #lab: string
  readonly #tree: string
  readonly #sandbox: Sandbox
  readonly #requests: number
  readonly #answers: Socket
  /** Rejects when the sandbox has ended. */
  readonly #failed: Promise<never>

  /**
   * @param root the tree with the learner's files in `labs/<lab>/src`
   * @param folder an empty one, which sandboxes can reach
   */
  constructor(root: string, lab: string, folder: string, start: Isolation['start']) {
    const program = join(folder, 'bundler')
    this.#root = root
    this.#lab = lab
    this.#tree = join(program, TREE)
    for (const given of ['kit/core', 'checker/judge/rpc', `labs/${lab}/given`]) {
      writeFiles(join(this.#tree, given), readFiles(join(root, given)))
    }
    writeFiles(this.#tree, [[LAB_FILE, lab]])
    writeFiles(program, [[PROGRAM, readFileSync(join(root, BUNDLER))]])
    const pipes = makePipes(folder)
    const open = (name: string) => openSync(join(pipes, name), constants.O_RDWR | constants.O_NONBLOCK)
    this.#requests = open(TO_SUBMISSION)
    this.#answers = new Socket({ fd: open(TO_JUDGE), writable: false }).setEncoding('utf8')
    const packages = realpathSync(join(root, 'node_modules'))
    this.#sandbox = start({ program, pipes, packages, owner: ownerOf(root, lab) })
    this.#failed = this.#sandbox.ended.then(
      ({ output }) => Promise.reject(new Error(output.trim() || 'the bundler ended without an answer')),
      (error: Error) => Promise.reject(new NoSandbox(error.message)),
    )
    this.#failed.catch(() => {})
  }

  /** Bundles the learner's files as they are now. Wait for the result before you call it again. */
  async bundle(recipe: Recipe): Promise<Bundle> {
    const files = this.#filesOf(recipe)
    writeFiles(this.#tree, files)
    try {
      writeSync(this.#requests, 'bundle\n')
      const answer = JSON.parse(await Promise.race([this.#readLine(), this.#failed])) as Bundle | { error: string }
      if ('error' in answer) throw new Error(answer.error)
      return answer
    } finally {
      for (const [path] of files) rmSync(join(this.#tree, path))
      // An empty folder could take the place of a later file.
      rmSync(join(this.#tree, 'labs', this.#lab, 'src'), { recursive: true, force: true })
    }
  }

  async close(): Promise<void> {
    this.#sandbox.kill()
    await this.#failed.catch(() => {})
    closeSync(this.#requests)
    this.#answers.destroy()
  }

  /** All files that the bundler may read, besides packages and the given code that it has already. */
  #filesOf({ entry, files, hasSourceMap }: Recipe): Map<string, string | Buffer> {
    const root = this.#root
    const component = Object.entries(LAB_OF).find(([, folder]) => folder === this.#lab)?.[0]
    const src = `labs/${this.#lab}/src`
    const { imports } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { imports: object }
    // Without `type`, the modules that throw can be CommonJS.
    const settings = { imports: { ...imports, [`#${component}/*`]: `./${src}/*` }, hasSourceMap }
    const missing = files.filter((path) => !existsSync(join(this.#tree, path)))
    const own = [...readFiles(join(root, src), true)]
    return new Map<string, string | Buffer>([
      [ENTRY, entry],
      ...missing.map((path) => [path, readFileSync(join(root, path))] as const),
      ...own.map(([path, text]) => [`${src}/${path}`, plainSource(path, text)] as const),
      ['package.json', JSON.stringify(settings)],
    ])
  }

  #readLine(): Promise<string> {
    return new Promise((resolve, reject) => {
      let line = ''
      const add = (text: string) => {
        line += text
        if (!text.endsWith('\n') && line.length <= MAX_LENGTH) return
        this.#answers.off('data', add)
        if (line.length <= MAX_LENGTH) return resolve(line)
        // The rest of this answer must not pass for the next one.
        this.#sandbox.kill()
        reject(new Error(`the program is longer than ${MAX_LENGTH} characters`))
      }
      this.#answers.on('data', add)
    })
  }
}
