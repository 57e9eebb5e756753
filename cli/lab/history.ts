/**
 * `npm run lab 1.15 -- --history`: runs our etcd on the learner's Raft in real processes, under faults, and checks that
 * the answers to clients are linearizable. Each round is a trial of `kit/testing/trials` with a new cluster.
 */
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { findNotBegun } from '#course/runner/parts/parts.ts'
import { counted } from '#kit/counted.ts'
import { ensurePrograms } from '#loading/programs.ts'
import { createRandom, type Random } from '#simulators/random.ts'
import { indent, pageWidth, wrap } from '#terminal/layout.ts'
import { paint } from '#terminal/stdout-paint.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { runTrial, SNAPSHOTS_OFTEN, type TrialRecord } from '#testing/trials/etcd-trial.ts'
import { type Fault, faults } from '#testing/trials/faults.ts'
import { problemsOf } from '#testing/trials/judge-trial.ts'
import { describeLoadError } from '../own-code/load-error.ts'

const DURATION_MS = 120_000
const PROGRAM = 'whole-raft-etcd'
const OTHER_FAULTS_PER_ROUND = 4
const SHOWN_PROBLEMS = 3
const AFTER_SIGNAL = 130
/** Windows cannot pause a process. */
const PAUSES = [faults.pauseLeader, faults.pauseFollower, faults.sleepyLeader]
const FAULTS = Object.values(faults).filter((fault) => process.platform !== 'win32' || !PAUSES.includes(fault))
/** These show a lost write and a stale read best, so each round has them. */
const IN_EACH_ROUND = FAULTS.filter((fault) => fault === faults.isolateLeader || fault === faults.sleepyLeader)

/** Returns the exit code. @param firstSeed chooses the requests and the faults. Each round takes the next seed */
export async function checkHistory(root: string, lab: Lab, step: Step, firstSeed: number): Promise<number> {
  if (findNotBegun(root, lab).some((outcome) => outcome.step === step)) {
    throw new UsageError(`You have not begun step ${step.id}, so there is no Raft to check: npm run guide ${step.id}`)
  }
  // The members end at the exit of this process, also those that are paused.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.once(signal, () => process.exit(AFTER_SIGNAL))
  const bundle = await bundleMember(lab, step)
  say(
    '',
    `Our etcd runs on your Raft for two minutes, in real processes. Clients write and read, while members are killed and cut off.`,
    '',
  )

  const endMs = performance.now() + DURATION_MS
  let answers = 0
  for (let seed = firstSeed; performance.now() < endMs; seed++) {
    const members = seed % 3 === 0 ? 5 : 3
    const chosen = chooseFaults(createRandom(seed))
    const round = `Round ${seed - firstSeed + 1}, with ${members} members and ${chosen.length} faults`
    const again = [
      'This command plays the same faults. Real processes never run quite alike, so it may need more rounds:',
      paint.link(`npm run lab ${step.id} -- --history --seed ${seed}`),
      '',
    ]
    let record: TrialRecord
    try {
      record = await runTrial({ seed, members, program: { bundle }, flags: SNAPSHOTS_OFTEN, faults: chosen })
    } catch (error) {
      const stuck = 'the cluster has stopped answering. Your Raft is stuck or has thrown, or this machine is very busy.'
      say(`${paint.bad('✖')} ${round}: ${stuck}`, '', (error as Error).message, '', ...again)
      return 1
    }
    const problems = problemsOf(record)
    if (problems.length > 0) {
      say(
        `${paint.bad('✖')} ${round}: the history is wrong.`,
        '',
        ...describeProblems(problems),
        record.story,
        '',
        ...again,
      )
      return 1
    }
    const count = record.operations.filter(({ answer }) => answer).length
    answers += count
    say(`${paint.good('✔')} ${round}: ${counted(count, 'answer')}`)
  }
  say('', paint.good(`All ${answers} answers are linearizable, and no confirmed write is lost.`), '')
  return 0
}

/** All other code of the lab is ours, so a failure is about this step. */
async function bundleMember(lab: Lab, step: Step): Promise<string> {
  const directory = mkdtempSync(join(tmpdir(), 'etcd-program-'))
  process.once('exit', () => rmSync(directory, { recursive: true, force: true, maxRetries: 5 }))
  const only = step.files.map((file) => `labs/${lab.name}/src/${file}`)
  await ensurePrograms({ programs: [PROGRAM], directory, mine: String(lab.number), only }).catch((error: unknown) => {
    throw new UsageError(`Your code cannot be loaded. ${describeLoadError(error)}`)
  })
  return join(directory, `${PROGRAM}.mjs`)
}

function chooseFaults(random: Random): Fault[] {
  const chosen = Array.from({ length: OTHER_FAULTS_PER_ROUND }, () => random.pick(FAULTS))
  for (const fault of IN_EACH_ROUND) chosen.splice(random.below(chosen.length + 1), 0, fault)
  return chosen
}

function describeProblems(problems: readonly string[]): string[] {
  const more = problems.length - SHOWN_PROBLEMS
  const shown = problems.slice(0, SHOWN_PROBLEMS).flatMap((problem) => [problem, ''])
  return more > 0 ? [...shown, `It has ${counted(more, 'more problem')}.`, ''] : shown
}

function say(...paragraphs: readonly string[]): void {
  const lines = paragraphs.flatMap((text) => wrap(text, pageWidth(process.stdout) - 4))
  console.log(indent(lines, 2).join('\n'))
}
