/** Copies etcd's data before the learner's lab 1, 2 or 4 runs on it, and says how to go back: see ../data/way-back.ts. */
import { relative } from 'node:path'
import { describeError } from '#kit/contracts/log.ts'
import { parseMine } from '#loading/component-sources.ts'
import { copyEtcdData } from '../data/etcd-copies.ts'
import { copyOutsideEtcd } from '../data/outside-copies.ts'
import {
  describeWayBack,
  LABS_THAT_DELETE,
  LABS_THAT_STORE,
  readWayBack,
  recordWayBack,
  type WayBack,
} from '../data/way-back.ts'
import { volumeOf } from '../host/host-volume.ts'
import { runChoreOnData } from '../host/volume-data.ts'
import type { Boot } from './boot-context.ts'

/** Call it before the members start. Returns the way back, if such code has run on the data or is about to. */
export async function protectData(boot: Boot, inVolume: boolean): Promise<WayBack | undefined> {
  const { options, directory, warn } = boot
  const labs = riskyLabs(boot)
  // The learner's lab 1 does not run beside an outside etcd.
  if (options.etcdEndpoints && labs.some((lab) => lab !== 1)) {
    const file = relative(
      process.cwd(),
      await copyOutsideEtcd(directory, options.etcdEndpoints).catch(refuseWithoutCopy),
    )
    warn(
      `A mistake in your code can damage the data in the etcd of --etcd-endpoints, so the kit has saved it as ${file}. ` +
        'To go back, restore that etcd from this snapshot.',
    )
  }
  // The finale, which names its files, begins with empty data each time.
  if (options.etcdEndpoints || options.ownFiles) return undefined
  const recorded = readWayBack(directory)
  const before = recorded?.inVolume === inVolume ? recorded : undefined
  if (labs.length === 0) return before
  const ranSinceCopy = before?.isLatestRun ? before.labs : []
  const hasWholeRaftRun = before?.isLatestRun && before.wholeRaft
  const isWholeRaftNew = options.wholeRaft && !hasWholeRaftRun
  const wayBack: WayBack = {
    labs: [...new Set([...ranSinceCopy, ...labs])].sort(),
    ...((options.wholeRaft || hasWholeRaftRun) && { wholeRaft: true }),
    copy: isWholeRaftNew || needsCopy(labs, before) ? await makeCopy(boot, inVolume) : before?.copy,
    inVolume,
    isLatestRun: true,
  }
  recordWayBack(directory, wayBack)
  if (wayBack.copy && wayBack.copy !== before?.copy) boot.report('copy')
  return wayBack
}

/** For a start that has become ready. Some damage is silent, so the first start without that code says it, too. */
export function mentionWayBack(boot: Boot, wayBack: WayBack): void {
  const { directory, warn } = boot
  if (!wayBack.isLatestRun) return
  const runsOurs = riskyLabs(boot).length === 0
  const whoseCode = runsOurs ? `This start runs our code of ${labsIn(wayBack)}, but the one before it ran yours. ` : ''
  warn(whoseCode + describeWayBack(wayBack, directory.name, 'If objects are missing or wrong'))
  if (runsOurs) recordWayBack(directory, { ...wayBack, isLatestRun: false })
}

/**
 * No copy has the files of volumes, so none are deleted while the learner's code may delete their claims by mistake. That
 * includes the first start after it, in which our controllers act on the objects that it has left.
 */
export function mustKeepVolumeFolders(boot: Boot): boolean {
  return riskyLabs(boot).length > 0 || boot.journal.wayBack?.isLatestRun === true
}

function labsIn({ labs }: WayBack): string {
  return `${labs.length === 1 ? 'lab' : 'labs'} ${labs.join(' and ')}`
}

function riskyLabs({ options }: Boot): number[] {
  return [...LABS_THAT_STORE, ...LABS_THAT_DELETE].filter((lab) => parseMine(options.mine).includes(lab))
}

/**
 * Data that the learner's code may have damaged is not copied at each start, because those copies would push out the good
 * one. But each of the two kinds of lab gets a copy when it begins to run.
 */
function needsCopy(labs: readonly number[], before: WayBack | undefined): boolean {
  if (!before?.isLatestRun) return true
  const isNew = (kind: readonly number[]) =>
    labs.some((lab) => kind.includes(lab)) && !before.labs.some((lab) => kind.includes(lab))
  // A cluster that began with lab 4 had no data to copy then.
  const lacksCopy = !before.copy && before.labs.every((lab) => LABS_THAT_DELETE.includes(lab))
  return lacksCopy || isNew(LABS_THAT_STORE) || isNew(LABS_THAT_DELETE)
}

async function makeCopy({ docker, directory }: Boot, inVolume: boolean): Promise<string | undefined> {
  try {
    if (!inVolume) return copyEtcdData(directory.data)
    return (await runChoreOnData(docker, directory, volumeOf(directory)!.name, 'copy-etcd')).trim() || undefined
  } catch (cause) {
    refuseWithoutCopy(cause)
  }
}

function refuseWithoutCopy(cause: unknown): never {
  throw new Error(`Its data could not be copied, so your code has not run on it: ${describeError(cause)}`)
}
