/**
 * The stubs of each release, for those who have no git history to look them up in: the checker and `npm run import`.
 *
 * `stubs-dbe8a5c.json.br` holds all files of `labs/NN/src` at that commit, by path under `labs`. To record another
 * release: `node kit/course/migrate/record-stubs.mjs <commit>`, and add it to `releases.ts`.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { unwrittenParts } from '#loading/stand-ins.ts'
import type { Files } from './migrate-lab.ts'
import { RECORDED_STUBS, type RecordedCommit, SAME_STUBS } from './releases.ts'

const texts = new Map<RecordedCommit, Readonly<Record<string, string>>>()

/** By path under the lab's `src`. */
export function readReleasedStubs(lab: string, release: RecordedCommit): Files {
  const all = texts.get(release) ?? readRecord(release)
  texts.set(release, all)
  const folder = `${lab}/src/`
  const own = Object.entries(all).filter(([path]) => path.startsWith(folder))
  return new Map(own.map(([path, text]) => [path.slice(folder.length), text]))
}

/** Step and symbol of each part to write: `3.1 SchedulingQueue.pop`. */
export function partsToWrite(stubs: Files): string[] {
  return [...stubs.values()].flatMap(unwrittenParts).map(({ step, symbol }) => `${step} ${symbol}`)
}

function readRecord(release: RecordedCommit): Record<string, string> {
  const file = join(import.meta.dirname, `stubs-${SAME_STUBS[release] ?? release}.json.br`)
  // An edition for the classroom has no records.
  if (!existsSync(file)) return {}
  return JSON.parse(brotliDecompressSync(readFileSync(file)).toString('utf8')) as Record<string, string>
}

/**
 * The stubs that a learner began with: those of this version or of a release, whichever has most in common with the
 * learner's files. A single older file among those of this version has a beginning of its own.
 *
 * @param stubs of this version
 */
export function findBeginning(lab: string, mine: Files, stubs: Files): Files {
  const releases = RECORDED_STUBS.map((release) => readReleasedStubs(lab, release)).filter(({ size }) => size > 0)
  const ofLab = mostAlike(mine, [stubs, ...releases])
  if (ofLab !== stubs) return ofLab
  const beginning = new Map(stubs)
  for (const [path, text] of mine) {
    if (!stubs.has(path)) continue
    const own = new Set(text.split(/\r?\n/))
    const countShared = (files: Files) =>
      new Set(
        files
          .get(path)
          ?.split('\n')
          .filter((line) => own.has(line)),
      ).size
    // A reformatted file is most like the shortest stub, so likeness alone does not prove that it is older.
    const older = releases.filter((release) => countShared(release) > countShared(stubs))
    beginning.set(path, mostAlike(new Map([[path, text]]), [stubs, ...older]).get(path)!)
  }
  return beginning
}

function mostAlike(mine: Files, candidates: readonly Files[]): Files {
  const likeness = candidates.map((each) => likenessOf(mine, each))
  return candidates[likeness.indexOf(Math.max(...likeness))]!
}

/**
 * Counts the lines that both have, less those that only the stubs have. Files that the learner has not handed in say
 * nothing.
 */
function likenessOf(mine: Files, stubs: Files): number {
  let likeness = 0
  for (const [path, text] of mine) {
    const own = new Set(text.split(/\r?\n/))
    for (const line of stubs.get(path)?.split('\n') ?? []) likeness += own.has(line) ? 1 : -1
  }
  return likeness
}
