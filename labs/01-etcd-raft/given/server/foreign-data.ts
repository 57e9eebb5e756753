/**
 * Data that a member does not recognise never counts as no data. Otherwise, a member would start empty in a folder that
 * `etcdutl snapshot restore` has just written, and all keys would seem to be lost.
 */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { listFolder } from '#kit/system/junk-files.ts'
import { isWriterMark } from '../wal/fence.ts'
import { RESERVE } from '../wal/reserve.ts'

/** Where the real etcd has its keys, within a data directory. */
const REAL_DATABASE = join('member', 'snap', 'db')

/** What a member may have written before its log. `lost+found` lies at the root of a disk. */
const BEFORE_LOG = ['cluster.json', 'wal', join('wal', RESERVE), 'snap', 'lost+found']

/** Gives the command that takes in a file of the real etcd. */
type RestoreCommand = (file: string) => string

const USUAL_COMMAND: RestoreCommand = (file) => `npm run cluster -- restore "${file}"`

/** Throws an error for users if the directory has the real etcd's data, or has files but no log. It changes nothing. */
export function refuseForeignData(dataDirectory: string, restoreCommand = USUAL_COMMAND): void {
  refuseRealDatabase(dataDirectory, restoreCommand)
  if (hasLog(dataDirectory)) return
  const unknown = ['', 'wal', 'snap']
    .flatMap((folder) => namesIn(join(dataDirectory, folder)).map((name) => join(folder, name)))
    .filter((path) => !BEFORE_LOG.includes(path) && !isWriterMark(path) && !path.endsWith('.tmp'))
  if (unknown.length === 0) return
  throw new Error(
    `${dataDirectory} has no log of a member, but it is not empty: it has ${unknown.join(', ')}. Nothing has changed. ` +
      `To start this member without data, move that away. To restore a snapshot:\n    ${restoreCommand('FILE')}`,
  )
}

export function refuseRealDatabase(directory: string, restoreCommand = USUAL_COMMAND): void {
  const database = join(directory, REAL_DATABASE)
  if (!existsSync(database)) return
  throw new Error(
    `${directory} has data in the format of the real etcd, as "etcdutl snapshot restore" writes it. Our members cannot ` +
      `start with it, and have changed nothing. To give a stopped cluster this data:\n    ${restoreCommand(database)}`,
  )
}

/** A member without a log was never started, or has lost its data. */
export function hasLog(dataDirectory: string): boolean {
  return namesIn(join(dataDirectory, 'wal')).some((name) => name.endsWith('.wal'))
}

function namesIn(folder: string): string[] {
  return existsSync(folder) ? listFolder(folder) : []
}
