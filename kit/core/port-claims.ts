/**
 * Ports that a program has chosen but does not listen on yet. Two that start at the same moment, even for different users, must not
 * choose the same port. Each creates a file per port, which is valid while its process lives.
 */
import { chmodSync, linkSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { processExists } from './system/processes.ts'

const NAME = 'brain-and-muscle-ports'
const ours = new Set<string>()

/** @param owner the cluster's folder, which may have its port again. @returns false when another start has it. */
export function claimPort(port: number, owner: string): boolean {
  const directory = join(tmpdir(), NAME)
  makeDirectory(directory)
  return claimFile(join(directory, String(port)), owner)
}

function claimFile(file: string, owner: string): boolean {
  const claim = `${process.pid} ${owner}`
  const found = read(file)
  if (found === '') return create(file, claim)
  const [pid, holder] = found.split(/ (.*)/)
  if (holder !== owner && processExists(Number(pid))) return false
  // Only its user can remove a stale claim. All other users then compete for a second file beside it.
  return replace(file, found, claim) ?? claimFile(`${file}+`, owner)
}

/** All users of the machine share it, as they do its parent. */
function makeDirectory(directory: string): void {
  try {
    mkdirSync(directory)
    chmodSync(directory, 0o1777)
  } catch {
    // It is there.
  }
}

/** @returns false when another start was faster. */
function create(file: string, claim: string): boolean {
  const draft = `${file}.${process.pid}`
  try {
    // All users may write here. A link that one of them has put in this place is not followed.
    writeFileSync(draft, claim, { flag: 'wx' })
    // Unlike a file that is opened and then written, it is never seen empty.
    linkSync(draft, file)
  } catch (error) {
    // If files cannot be created or linked, every port counts as free.
    return codeOf(error) !== 'EEXIST'
  } finally {
    remove(draft)
  }
  if (ours.size === 0) process.once('exit', () => ours.forEach(remove))
  ours.add(file)
  return true
}

/**
 * Puts our claim in the place of a stale one.
 * @returns false when another start was faster, and undefined when the stale claim cannot be moved.
 */
function replace(file: string, old: string, claim: string): boolean | undefined {
  const aside = `${file}.${process.pid}`
  try {
    renameSync(file, aside)
  } catch (error) {
    return codeOf(error) === 'ENOENT' ? false : undefined
  }
  if (read(aside) === old) {
    remove(aside)
    return create(file, claim)
  }
  // It was a new one.
  renameSync(aside, file)
  return false
}

function remove(file: string): void {
  try {
    rmSync(file)
  } catch {
    // It was never there.
  }
}

function read(file: string): string {
  try {
    return readFileSync(file, 'utf8')
  } catch {
    return ''
  }
}

function codeOf(error: unknown): string | undefined {
  return (error as NodeJS.ErrnoException).code
}
