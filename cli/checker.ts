/**
 * `npm run checker -- private/week-1.yaml`, or `npm run checker -- SUBMISSIONS… [options]`: grades submissions.
 *
 * An assignment's file names the submissions, the steps and the roster, and has your decisions. A first run with
 * options and `--out` prints such a file. If the file names its steps, `--step`, `--only` and `--again` choose what is
 * judged again, and the grades still cover the whole assignment. Keep all your files in `private`, which Git ignores.
 *
 * A submission is a checkout, its `labs` folder, a zip or tar.gz of these, or a whole download from a course platform.
 *
 * `--sample`: write a sample class into private/sample, and print the command that grades it.
 *
 * `--out DIR`: keep results and reports in DIR. Files of your own in DIR are never overwritten. After
 * Ctrl-C, the same command continues the run.
 *
 * `--roster FILE`: the ids of the students, as CSV from Canvas, Moodle, Classroom 50, Gradescope or Blackboard. Without
 * it, the students are taken from the file of `--gradebook`. `--id-column NAME` names the column with the ids, if it is
 * not clear. A table of your own needs the columns id and name, and github if you collect repositories.
 *
 * `--assignment NAME`: the prefix in the names of the students' repositories, such as k8s-lab-6 in k8s-lab-6-ann. You
 * do not need it for a folder that `gh teacher download` has made.
 *
 * `--only ID`, `--lab 3`, `--step 3.2`, `--step 3.1-3.3`, `--step core`: grade only these students, labs or steps, and
 * keep all other results. You can repeat each option. `core` selects the three or four core steps of every lab. Reports
 * and the gradebook have only the steps that you name.
 *
 * To grade the lessons, name the steps of their small components, such as `--step 3.13`, or use `--lab small`. The
 * reports then also show the furthest lesson that each student's code passes. An unfinished chapter earns points only
 * if you give partial credit.
 *
 * `--star-bonus`: advanced steps (★) earn bonus points. Without this option, their points are part of the maximum.
 *
 * `--again`: judge all submissions again, also those that have not changed since the last run.
 *
 * `--seed NUMBER`: repeat a graded run with the same random numbers. A question about a step prints the whole command.
 *
 * `--timeout SECONDS`: the time limit for one lab of one submission. The default is 120, and 300 for the replay of an
 * incident.
 *
 * `--format FORMAT`: what to print: table, json, junit, tap or nbgrader; for one submission also gradescope,
 * prairielearn, autolab, check50, classroom50 or exercism.
 *
 * `--gradebook FILE`: fill in the points in an export of Canvas, Moodle or Blackboard. `--column NAME` is the column
 * for the points.
 *
 * `--feedback`: also pack the students' reports into a zip that you can upload to Moodle or Canvas.
 *
 * `--oral`: also write a sheet for each student, for an oral exam of five minutes, and a key for you.
 *
 * `--hidden DIR`: also run tests of your own. Those in DIR/3.2 belong to step 3.2. Our solution must pass them.
 *
 * `--overrides FILE`: a YAML file with your decisions, such as extra points and late days. The default is
 * overrides.yaml in the folder of results.
 *
 * `--trust`: run the submitted code without a sandbox, as your user. Node's permission model stops accidents, but no
 * attack, so use it only for people whom you trust. By default, the code runs in Docker containers, or in Linux
 * namespaces if there is no Docker engine. Where there is neither, only the labs of this kit, the sample class and the
 * formats of autograders are graded without this option.
 *
 * `--on-cluster`: let the pods of a Kubernetes cluster judge the submissions. `--kubeconfig FILE` names the cluster;
 * the default is $KUBECONFIG, or the cluster of `npm start`. `--workers 10` is the number of pods at a time.
 * `--image NAME` is the image that they run, which you need unless `npm start` has started the cluster.
 * `--namespace NAME` uses a namespace that exists. `--node-selector kubernetes.io/arch=amd64` chooses the nodes.
 *
 * `--incident 3,7`: grade the files that students hand in for these incidents, instead of labs. With `--own-seeds`, the
 * checker also verifies that each student has used their own id as the incident's seed.
 *
 * docs/grading.md leads through a first class, and docs/grading-reference.md has the details.
 *
 * Exit code: 0 when all submissions were graded, whatever their points; 1 when one could not be graded; 2 for a wrong
 * command line, or if another run is using the folder of results; 130 after Ctrl-C.
 */

import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { hashKit } from '#course/runner/session/result-cache.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { createProgressLine } from '#terminal/progress-line.ts'
import { UsageError } from '#terminal/usage-error.ts'
import type { GradingCluster } from '../checker/cluster/grade-on-cluster.ts'
import { bindAnswers } from '../checker/grade/bind-answers.ts'
import { listSome } from '../checker/grade/change-questions.ts'
import { includesAll, readHistory, writeHistory } from '../checker/grade/history.ts'
import { limitTo } from '../checker/grade/merge.ts'
import { stepsWithJudgedParts } from '../checker/grade/partial-credit.ts'
import { withFirstTime } from '../checker/grade/repeated-attempts.ts'
import { gradeAll, type RunOptions, recallAll } from '../checker/grade/run.ts'
import { warnAboutStars } from '../checker/grade/star-steps.ts'
import { openStore } from '../checker/grade/store.ts'
import { tryHiddenTests } from '../checker/grade/try-hidden-tests.ts'
import { setAsideDeepFiles } from '../checker/intake/deep-files.ts'
import { type Delivery, groupByWork, receive } from '../checker/intake/deliveries.ts'
import { fingerprintOf } from '../checker/intake/fingerprint.ts'
import { hashOfHidden, isHidden, visibleIdOf } from '../checker/judge/hidden-tests.ts'
import { judgeSubmission } from '../checker/judge/judge-submission.ts'
import { podIsolation, processIsolation } from '../checker/judge/sandbox/isolate.ts'
import { FORMATS, FORMATS_OF_ONE } from '../checker/report/formats.ts'
import { plainLine, plainText } from '../checker/report/plain-text.ts'
import { refuseToOverwrite } from '../checker/report/results-folder.ts'
import { type Flags, readFlags } from './checker/flags.ts'
import { chooseIsolation } from './checker/isolation.ts'
import { withLockedResults } from './checker/lock.ts'
import { ignoreNewResults, warnAboutGit } from './checker/private-files.ts'
import { describeRun, review } from './checker/review.ts'
import { writeSampleClass } from './checker/sample-class.ts'
import { readTask } from './checker/task.ts'
import { gradesOf, rowsOf, writeResults } from './checker/write-results.ts'

const OUTPUT_BYTES = 16 * 1024 * 1024
/** Shorter than for a learner, who may use a debugger. No honest test is silent for so long. */
const STUCK_AFTER_MS = 20_000
const INTERRUPTED = 130
/** In the folder of results. It keeps our solution's result for the hidden tests. */
const TRIAL_FOLDER = '.solution'

/** For tests, which need no real judge. */
type StandIns = Pick<RunOptions, 'judgeSubmission' | 'parts' | 'kit'>

export async function main(args: string[], standIns: StandIns = {}): Promise<number> {
  const values = readFlags(args)
  if (values.sample) {
    console.log(writeSampleClass(root, process.cwd()))
    return 0
  }
  return values.out ? withLockedResults(values.out, () => check(values, standIns)) : check(values, standIns)
}

async function check(values: Flags, standIns: StandIns): Promise<number> {
  const task = await readTask(values)
  const { handIns, tutorial, catalog, labs, steps, narrowed, hidden, seconds, workers, seed, answering, roster } = task
  const out = values.out && resolve(values.out)
  if (out) ignoreNewResults(out)

  const interrupt = new AbortController()
  const stop = () => interrupt.abort()
  const hangUp = () => {
    // A closed terminal refuses each write, which must not end the cleanup.
    process.stderr.on('error', () => {})
    stop()
  }
  // npm passes Ctrl-C on, so it comes twice.
  process.on('SIGINT', stop).on('SIGTERM', stop).on('SIGHUP', hangUp)
  const store = out ? openStore(out) : undefined
  const progressLine = createProgressLine(process.stderr)
  let cluster: GradingCluster | undefined
  const scratch = mkdtempSync(join(tmpdir(), 'brain-and-muscle-submissions-'))
  try {
    const paths = values.submissions.map((path) => resolve(path))
    const { owners, groups, students } = task.decisions
    const search = {
      labs: catalog,
      steps: handIns ? undefined : steps,
      handIns: handIns?.search,
      recordFile: tutorial?.recordFile,
      scratch,
      results: out,
      assignment: values.assignment,
    }
    const isOneStudent = values.format in FORMATS_OF_ONE
    const stored = isOneStudent ? [] : store?.readAll()
    const received = await receive(paths, { ...search, isOneStudent, stored, roster, owners, groups, students })
    const usable = handIns ? handIns.choose(received, roster) : setAsideDeepFiles(received, labs)
    const delivered = tutorial?.readRecords(usable, labs) ?? usable
    const history = readHistory(out, tutorial)
    const uploads = new Map(delivered.map((delivery) => [delivery.student.id, fingerprintOf(delivery, catalog, steps)]))
    const all = delivered.map((delivery) => withFirstTime(delivery, uploads.get(delivery.student.id)!, history))
    const named = chooseStudents(all, values.only)
    const chosen = isOneStudent ? onlySubmission(named, values.format) : named
    if (out)
      refuseToOverwrite(
        out,
        all.map(({ student }) => student.id),
        values.gradebook !== undefined,
      )
    // An assignment's file always gets all its grades.
    const isWhole = values.inFile.includes('submissions') && seed === undefined
    const isChosen = (delivery: Delivery, row: string) =>
      chosen.includes(delivery) && (narrowed?.includes(visibleIdOf(row)) ?? true)
    const judgesAgain = values.again || narrowed !== undefined || (isWhole && values.only.length > 0)

    const binding = { history, uploads, appliedTo: task.reuse?.appliedTo }
    // A repeated run does not know the whole assignment, so its answers name no upload.
    const decisions = seed === undefined ? bindAnswers(task.decisions, all, binding) : task.decisions
    if (out && history.inherited.size > 0 && !history.assignments.some((each) => each.steps.join() === steps.join())) {
      // A release without a history may have graded these steps, and judging replaces its results.
      const setup = task.otherSetup()
      if (setup)
        history.assignments = [
          ...history.assignments,
          { steps, firstRun: 0, setup: { ...setup, run: 0 }, grades: new Map() },
        ]
      writeHistory(out, history)
    }
    const progress = (message: string) => {
      progressLine.clear()
      console.error(plainText(message).replaceAll('\n', ' '))
      progressLine.show('judging …')
    }
    if (values['on-cluster']) {
      const { openClusterFor } = await import('../checker/cluster/open-cluster.ts')
      const { kubeconfig, image, namespace, 'node-selector': nodeSelector } = values
      cluster = await openClusterFor({
        kubeconfig,
        image,
        namespace,
        nodeSelector,
        out: values.out,
        workers,
        submissions: (isWhole ? all : chosen).length,
        signal: interrupt.signal,
        progress,
      }).catch((error: Error) => {
        throw interrupt.signal.aborted ? error : new UsageError(error.message)
      })
    }
    const isolation = cluster ? podIsolation : await chooseIsolation(values, all)
    progressLine.show('judging …')
    const kit = standIns.kit ?? hashKit(root)
    const hiddenRows = labs.flatMap((lab) => lab.steps.map(({ id }) => id)).filter(isHidden)
    const hiddenTests = hidden
      ? Object.fromEntries(hiddenRows.map((row) => [row, hashOfHidden(hidden, row)]))
      : undefined
    const run: RunOptions = {
      ...(cluster && { judgeSubmission: cluster.judgeSubmission, labsAtOnce: workers }),
      root,
      labs,
      isolation,
      bounds: {
        timeoutMs: seconds * 1000,
        stuckAfterMs: STUCK_AFTER_MS,
        outputBytes: OUTPUT_BYTES,
        seed,
        signal: interrupt.signal,
      },
      hidden,
      store,
      again: judgesAgain && isChosen,
      decisions,
      partial: stepsWithJudgedParts(labs, decisions, out !== undefined).filter((id) => !tutorial?.steps.includes(id)),
      tutorial,
      tutorialJudge: tutorial?.judge,
      progress,
      ...handIns?.judging,
      ...standIns,
      kit,
      hiddenTests,
    }
    const trial: RunOptions = {
      ...run,
      again: values.again,
      store: out ? openStore(join(out, TRIAL_FOLDER)) : undefined,
      // A cluster has one pod for each student, and our solution needs no sandbox.
      ...(cluster && { judgeSubmission, isolation: processIsolation }),
    }
    const aboutHiddenTests = hidden ? await tryHiddenTests(hidden, trial) : []
    const judged = (await gradeAll(isWhole ? all : chosen, run)).map((grade) => limitTo(grade, labs))
    progressLine.clear()
    const remarks = [...aboutHiddenTests, ...warnAboutStars(labs, decisions)]
    const others = out && !isWhole ? all.filter((delivery) => !chosen.includes(delivery)) : []
    const reported = [...judged, ...(await recallAll(others, run)).map((grade) => limitTo(grade, labs))]
    const graded = { ...describeRun(values, task, all, stored ?? []), kit, hiddenTests, uploads, grades: reported }
    const isFirstRun = !history.assignments.some((each) => includesAll(each.steps, steps))
    // Nobody answers the questions of a repeated run, or of an autograder.
    const asksNothing = seed !== undefined || (isOneStudent && !out)
    const reviewed = asksNothing ? { decisions, withoutRow: [], missing: [] } : review(task, graded, history, decisions)
    const results = { run, all, chosen, grades: reported, remarks, history, isFirstRun, reviewed }
    const sentences = out ? await writeResults(out, values, task, results) : []
    const aboutGit = (out || roster) && !isOneStudent ? warnAboutGit(values) : []
    const asked = { decisions: reviewed.decisions, answering: { ...answering, withoutRow: reviewed.withoutRow } }
    const grades = gradesOf(chosen, judged)
    progressLine.clear()
    const text =
      handIns && values.format === 'table'
        ? handIns.table(rowsOf(grades, asked.decisions), asked.answering, values.only.length > 0 ? [] : roster)
        : FORMATS[values.format]!({ grades, isolation, ...asked })
    if (text !== undefined) console.log(text)
    // After the table, which can be longer than the screen.
    for (const sentence of [...remarks, ...aboutGit, ...sentences]) console.error(plainText(sentence))
    // An upload without a hand-in is a result like any other.
    return judged.every(({ status }) => status === 'graded' || (handIns && status === 'rejected')) ? 0 : 1
  } catch (error) {
    progressLine.clear()
    if (!interrupt.signal.aborted) throw error
    console.error(`Stopped. ${howToContinue(values)}`)
    return INTERRUPTED
  } finally {
    await cluster?.close()
    process.off('SIGINT', stop).off('SIGTERM', stop).off('SIGHUP', hangUp)
    rmSync(scratch, { recursive: true, force: true })
  }
}

function howToContinue({ out, again }: { readonly out?: string | undefined; readonly again: boolean }): string {
  if (!out) return 'With --out DIR, a run can be continued later.'
  return again
    ? 'New results are kept. With --again, the same command judges all submissions from the start.'
    : 'The same command continues from here.'
}

/** An autograder's format has room for one submission. Other folders of that upload, such as a report, are left out. */
function onlySubmission(deliveries: readonly Delivery[], format: string): readonly Delivery[] {
  const withCode = groupByWork(deliveries.filter(({ work }) => work))
  if (withCode.length <= 1) return withCode[0] ?? deliveries
  // Two folders named src cannot lie side by side, so students rename them.
  const folders = withCode.map(([first]) => first)
  const labs = folders.flatMap(({ work }) => [...work!])
  if (new Map(labs).size === labs.length) return [{ ...folders[0]!, work: new Map(labs) }]
  const names = withCode.map(([{ student }]) => plainLine(student.name))
  throw new UsageError(
    `--format ${format} prints one submission, but there are several: ${listSome(names)}. ` +
      'Hand in only one folder for each lab.',
  )
}

/** @param words ids or names. The other members of a group are chosen, too, so that all keep the same result */
function chooseStudents(deliveries: readonly Delivery[], words: readonly string[]): readonly Delivery[] {
  if (words.length === 0) return deliveries
  const is = (word: string) => (each: Delivery) => [each.student.id, each.student.name].includes(word)
  const unknown = words.find((word) => !deliveries.some(is(word)))
  const isChosen = (members: readonly Delivery[]) => words.some((word) => members.some(is(word)))
  if (unknown === undefined) return groupByWork(deliveries).filter(isChosen).flat()
  const list = deliveries.map(({ student }) => plainLine(`  ${student.id}  ${student.name}`))
  throw new UsageError([`There is no submission of "${unknown}". There are:`, '', ...list].join('\n'))
}
