/** Files in memory: as many of Node's functions as the kubelet's volumes and the tests need. Everybody may do everything. */
import { Buffer } from 'buffer'
import { dirname, join, resolve } from 'pathe'

interface Entry {
  readonly kind: 'directory' | 'file' | 'link'
  mode: number
  content: Buffer
  readonly target: string
}

interface Options {
  readonly recursive?: boolean
  readonly force?: boolean
  readonly withFileTypes?: boolean
  readonly mode?: number
}

const EMPTY = Buffer.alloc(0)
const entries = new Map<string, Entry>()
const add = (path: string, entry: Partial<Entry>) =>
  entries.set(path, { kind: 'directory', mode: 0o755, content: EMPTY, target: '', ...entry })
add('/', {})

export function existsSync(path: string): boolean {
  return entries.has(realPath(path))
}

export function mkdirSync(path: string, { recursive = false, mode }: Options = {}): void {
  const place = realPath(path)
  if (entries.has(place)) {
    if (!recursive) throw failure('EEXIST', path)
    return
  }
  if (!entries.has(dirname(place))) {
    if (!recursive) throw failure('ENOENT', path)
    mkdirSync(dirname(place), { recursive })
  }
  add(place, { mode })
}

export function mkdtempSync(prefix: string): string {
  const path = `${prefix}${Math.random().toString(36).slice(2, 8)}`
  mkdirSync(path)
  return path
}

export function writeFileSync(path: string, data: string | Uint8Array, { mode }: Options = {}): void {
  const place = realPath(path)
  if (!entries.has(dirname(place))) throw failure('ENOENT', path)
  const content = Buffer.from(data as string)
  const known = entries.get(place)
  if (known) known.content = content
  else add(place, { kind: 'file', mode: mode ?? 0o644, content })
}

export function readFileSync(path: string): Buffer
export function readFileSync(path: string, encoding: BufferEncoding): string
export function readFileSync(path: string, encoding?: BufferEncoding): Buffer | string {
  const { content } = entryAt(path)
  return encoding === undefined ? Buffer.from(content) : content.toString(encoding)
}

export function readdirSync(path: string, { recursive = false, withFileTypes = false }: Options = {}) {
  const place = realPath(path)
  if (entryAt(path).kind !== 'directory') throw failure('ENOTDIR', path)
  const below = [...entries.keys()].filter((each) => each !== place && each.startsWith(join(place, '/')))
  const found = below.filter((each) => recursive || dirname(each) === place)
  if (!withFileTypes) return found.map((each) => each.slice(join(place, '/').length))
  return found.map((each) => ({ name: each.split('/').at(-1), parentPath: dirname(each), ...lstatSync(each) }))
}

export function rmSync(path: string, { force = false }: Options = {}): void {
  const place = placeOf(path)
  if (!entries.has(place) && !force) throw failure('ENOENT', path)
  for (const each of [...entries.keys()]) if (each === place || each.startsWith(`${place}/`)) entries.delete(each)
}

export function renameSync(from: string, to: string): void {
  const old = placeOf(from)
  const place = placeOf(to)
  if (!entries.has(old)) throw failure('ENOENT', from)
  rmSync(to, { force: true })
  for (const [each, entry] of [...entries]) {
    if (each !== old && !each.startsWith(`${old}/`)) continue
    entries.delete(each)
    entries.set(place + each.slice(old.length), entry)
  }
}

export function symlinkSync(target: string, path: string): void {
  const place = placeOf(path)
  if (entries.has(place)) throw failure('EEXIST', path)
  add(place, { kind: 'link', target })
}

export function readlinkSync(path: string): string {
  const entry = entries.get(placeOf(path))
  if (entry?.kind !== 'link') throw failure(entry ? 'EINVAL' : 'ENOENT', path)
  return entry.target
}

export function chmodSync(path: string, mode: number): void {
  entryAt(path).mode = mode
}

export function chownSync(): void {}

export const statSync = (path: string) => statusOf(entryAt(path))
export const lstatSync = (path: string) => statusOf(entries.get(placeOf(path)) ?? fail('ENOENT', path))
/** A disk of 40 GB, half empty. */
export const statfsSync = () => ({ blocks: 1e7, bavail: 5e6, bsize: 4096, type: 0 })

function statusOf({ kind, mode, content }: Entry) {
  return {
    mode,
    uid: 0,
    gid: 0,
    dev: 1,
    size: content.length,
    blocks: Math.ceil(content.length / 512),
    isFile: () => kind === 'file',
    isDirectory: () => kind === 'directory',
    isSymbolicLink: () => kind === 'link',
    isSocket: () => false,
    isBlockDevice: () => false,
    isCharacterDevice: () => false,
  }
}

function entryAt(path: string): Entry {
  return entries.get(realPath(path)) ?? fail('ENOENT', path)
}

/** Without the links on the way. */
function placeOf(path: string): string {
  const full = resolve('/', path)
  return full === '/' ? full : join(realPath(dirname(full)), full.slice(full.lastIndexOf('/') + 1))
}

/** Without any links. */
function realPath(path: string): string {
  const place = placeOf(path)
  const entry = entries.get(place)
  return entry?.kind === 'link' ? realPath(resolve(dirname(place), entry.target)) : place
}

function failure(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code })
}

function fail(code: string, path: string): never {
  throw failure(code, path)
}
