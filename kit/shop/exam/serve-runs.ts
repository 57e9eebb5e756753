/**
 * The examination's side of its thread. The learner's code runs only here, so the command can end it when it hangs.
 */
import { parentPort } from 'node:worker_threads'
import { restoreWholeRaft } from '#etcd/given/small/restore-whole-raft.ts'
import { type LoopPlace, limitLoops } from '#loading/loop-limit.ts'
import type { SmallCode } from '#simulation/small/programs.ts'
import { playExam } from './play.ts'
import type { ExamRun, RunPlan } from './run.ts'

export interface RunRequest {
  /** The learner's files that take part. */
  readonly files: readonly string[]
  readonly plan: RunPlan
  readonly manifest: string
}

export type RunNews =
  | { readonly type: 'progress' }
  | { readonly type: 'endless loop'; readonly place: LoopPlace }
  | { readonly type: 'end'; readonly run: ExamRun }

/** By the name of a file: its function. */
const FUNCTIONS: Readonly<Record<string, keyof SmallCode>> = {
  'small-etcd.ts': 'startMember',
  'small-api-server.ts': 'startApiServer',
  'small-scheduler.ts': 'runScheduler',
  'small-controllers.ts': 'runControllers',
  'small-deployments.ts': 'runDeployments',
  'small-kubelet.ts': 'runKubelet',
  'small-proxy.ts': 'runProxy',
}

/** The bundle gives the learner's version of this file to the given code that imports it. */
const RAFT_FILE = 'whole-raft.ts'

const tell = (news: RunNews) => parentPort!.postMessage(news)

/** @param loaders by the path of each of the learner's files: imports it */
export function serveRuns(loaders: Readonly<Record<string, () => Promise<Partial<SmallCode>>>>): void {
  parentPort!.on('message', async ({ files, plan, manifest }: RunRequest) => {
    const smallCode: Partial<SmallCode> = {}
    for (const file of files) {
      const name = FUNCTIONS[file.split('/').at(-1)!]
      if (name) Object.assign(smallCode, { [name]: (await loaders[file]!())[name] })
    }
    const restoreRaft = files.some((file) => file.endsWith(`/${RAFT_FILE}`)) ? restoreWholeRaft : undefined
    const onProgress = () => tell({ type: 'progress' })
    tell({ type: 'end', run: await playExam(plan, { manifest, smallCode, restoreRaft, onProgress }) })
  })
}

Object.assign(globalThis, { startLoop: limitLoops((place) => tell({ type: 'endless loop', place })) })
