/** Copies etcd's data before the learner's lab 1 or 2 runs on it, and says how to go back: see ../data/way-back.ts. */
import { describeError } from '#kit/contracts/log.ts'
import { parseMine } from '#loading/component-sources.ts'
import { copyEtcdData } from '../data/etcd-copies.ts'
import { describeWayBack, LABS_THAT_STORE, readWayBack, recordWayBack, type WayBack } from '../data/way-back.ts'
import { volumeOf } from '../host/host-volume.ts'
import { runChoreOnData } from '../host/volume-data.ts'
import type { Boot } from './boot-context.ts'

/** Call it before the members start. Returns the way back, if such code has run on the data or is about to. */
export async function protectData(boot: Boot, inVolume: boolean): Promise<WayBack | undefined> {
  const { options, directory, warn } = boot
  const labs = ownStoringLabs(boot)
  if (options.etcdEndpoints && labs.includes(2)) {
    warn('A mistake in lab 2 can damage the data in the etcd of --etcd-endpoints. The kit makes no copy of that data.')
  }
  // The finale, which names its files, begins with empty data each time.
  if (options.etcdEndpoints || options.ownFiles) return undefined
  const recorded = readWayBack(directory)
  const before = recorded?.inVolume === inVolume ? recorded : undefined
  if (labs.length === 0) return before
  const wayBack = before?.isLatestRun
    ? { ...before, labs: LABS_THAT_STORE.filter((lab) => labs.includes(lab) || before.labs.includes(lab)) }
    : { labs, copy: await makeCopy(boot, inVolume), inVolume, isLatestRun: true }
  recordWayBack(directory, wayBack)
  if (wayBack.copy && wayBack.copy !== before?.copy) boot.report('copy')
  return wayBack
}

/** For a start that has become ready. Some damage is silent, so the first start without that code says it, too. */
export function mentionWayBack(boot: Boot, wayBack: WayBack): void {
  const { directory, warn } = boot
  if (!wayBack.isLatestRun) return
  const runsOurs = ownStoringLabs(boot).length === 0
  const whoseCode = runsOurs ? 'This start runs our code of labs 1 and 2, but the one before it ran yours. ' : ''
  warn(whoseCode + describeWayBack(wayBack, directory.name, 'If objects are missing or wrong'))
  if (runsOurs) recordWayBack(directory, { ...wayBack, isLatestRun: false })
}

function ownStoringLabs({ options }: Boot): number[] {
  return LABS_THAT_STORE.filter((lab) => parseMine(options.mine).includes(lab))
}

async function makeCopy({ docker, directory }: Boot, inVolume: boolean): Promise<string | undefined> {
  try {
    if (!inVolume) return copyEtcdData(directory.data)
    return (await runChoreOnData(docker, directory, volumeOf(directory)!.name, 'copy-etcd')).trim() || undefined
  } catch (cause) {
    throw new Error(`Its data could not be copied, so your code has not run on it: ${describeError(cause)}`)
  }
}
