/**
 * Whose code the tests judge:
 *
 *   npx vitest, an editor   the tests of the labs judge the learner's files, as in `npm run lab`
 *   npm test                all tests judge the solutions
 *
 * With LAB_MINE ("3", "1,4", "all"), both use the learner's code of these labs, and the solutions of the others.
 *
 * In `npm test`, test files share a few processes, each of which loads a module only once. Exceptions are files that
 * replace modules, and the gate, which runs tools and tests of its own. The tests with Docker run one file at a time;
 * the slow ones run beside other slow tests. `kit/testing/samples.ts` lists the slow tests of which CI runs a sample.
 */

import { availableParallelism } from 'node:os'
import { defaultExclude, defineConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { readCatalog } from '#course/catalog.ts'
import { labProjects } from '#course/runner/testing/lab-projects.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { learnersFiles, parseMine, withSlashes } from '#loading/component-sources.ts'
import { SHORT_RUN_FLAGS } from '#loading/node-flags.ts'

const everything = ['labs/*/tests/**/*.test.ts', 'kit/**/*.test.ts', 'checker/**/*.test.ts']
/** The files after the gates replace modules, for everybody in its process. */
const alone = [
  'kit/workshop/gate/**/*.test.ts',
  'kit/verification/*/interrupted-*.test.ts',
  'kit/cluster/programs/small-program.test.ts',
]
/** Minutes of processor time, for checks that rarely change: `npm run soak -- tests` runs them, and `npm test -- <word>` one of them. */
const slow = [
  'checker/{judge/hostile.docker,interrupt,full-points,cluster/*.docker}.test.ts',
  'kit/cluster/{real-components.wire,real-etcd.wire,sleep.wire,stubs.wire}.test.ts',
  'kit/cluster/{engine-restart,examples,dual-stack,public-apps,stop}.docker.test.ts',
  'kit/cluster/{small,host}/*.docker.test.ts',
  'checker/incidents/replay.test.ts',
  'kit/course/lessons/shop/find-cause.wire.test.ts',
  'checker/lessons-in-sandbox.test.ts',
  'kit/workshop/cli/{incident,lesson}.wire.test.ts',
  'kit/incidents/causes.test.ts',
  'kit/pages/dashboard/dashboard.wire.test.ts',
  'kit/testing/simulators/etcd-members.test.ts',
  'kit/verification/apiserver/{counting,kms-upstream,streams}.wire.test.ts',
  'kit/verification/apiserver/{hostile-connections,internal-errors}.test.ts',
  'kit/verification/apiserver/kubectl/{discovery,change}.wire.test.ts',
  'kit/verification/apiserver/kubectl/create-each-kind.wire.test.ts',
  'kit/verification/controllers/example-operator.wire.test.ts',
  'kit/verification/etcd/{differential,initial-snapshot,linearizability,membership,move-leader,pre-vote,snapshots}.wire.test.ts',
  'kit/verification/etcd/{etcdctl-maintenance,watch-guarantees}.wire.test.ts',
  'kit/verification/etcd/{soak,soak-mutants}.test.ts',
  'kit/verification/{first-day,folder-sequences}.wire.test.ts',
  'kit/verification/guides/*.test.ts',
  'kit/verification/kubelet/{containerd,private-images}.docker.test.ts',
  'kit/verification/recordings/controllers/more-scenarios.test.ts',
  'kit/verification/recordings/kubectl/page-kubectl.wire.test.ts',
  'kit/verification/released/later-day.wire.test.ts',
  'kit/verification/simulation/{engines,examples}.wire.test.ts',
  'kit/verification/soak/{cluster.wire,simulation-report,soak}.test.ts',
  'kit/workshop/cli/{first-step,green-parts}.test.ts',
  'kit/workshop/gate/{demos,lesson-variants,mutants,green-run,part-marks,released-steps,released-work}.test.ts',
]
/** Slow tests that run simulated clusters. Without Vite, and in a warm process, they take less than half the time. */
const slowSimulations = [
  'kit/verification/shop/lessons.test.ts',
  'kit/pages/cluster/released-links.test.ts',
  'kit/pages/cluster/session.test.ts',
  'kit/pages/editor/situations.test.ts',
  'kit/simulation/small/in-big-cluster.test.ts',
  'kit/verification/small/first-week.test.ts',
  'kit/verification/lessons/no-false-notes.test.ts',
  'kit/verification/small/other-shapes-nodes.test.ts',
  'kit/verification/small/others-in-big-cluster.test.ts',
  'kit/verification/small/released-designs.test.ts',
  'kit/incidents/components/components.test.ts',
  'kit/simulation/cluster.test.ts',
  'kit/simulation/rules/valid-manifests.test.ts',
  'kit/simulation/terminal/terminal.test.ts',
  'kit/verification/controllers/polling-operator.test.ts',
  'kit/verification/soak/simulation.test.ts',
]
/**
 * In these slow tests, a browser talks to a server. They begin when all tests with Docker have ended: containers change
 * the machine's network addresses, and Chromium then cancels requests, even to 127.0.0.1 (ERR_NETWORK_CHANGED).
 */
const slowPages = [
  'kit/pages/{cluster,editor,lessons,shop}/*.wire.test.ts',
  'kit/pages/{dashboard,incidents}/page.wire.test.ts',
  'kit/pages/site/{bad-hosts,in-browser,update}.wire.test.ts',
]
/**
 * These slow tests install packages, perhaps through a proxy with a certificate authority of its own. One of them opens
 * a site, so they run together with `slowPages`.
 */
const slowInstalls = ['kit/workshop/cli/node-versions.wire.test.ts', 'kit/workshop/edition/*.wire.test.ts']
const docker = ['{labs,kit,checker}/**/*.docker.test.ts']
/**
 * Files that take minutes, in the order in which they begin. Those that mostly wait stand between those that compute.
 */
const LONGEST = [
  'soak/simulation.test.ts',
  'edition/package.wire.test.ts',
  'guides/lab-4.docker.test.ts',
  'editor/all-steps.wire.test.ts',
  'grade-on-cluster.docker.test.ts',
  'editor/browsers.wire.test.ts',
  'cluster/page.wire.test.ts',
  'guides/lab-1.wire.test.ts',
  'incidents/causes.test.ts',
  'guides/lab-3.docker.test.ts',
  'checker/full-points.test.ts',
  'guides/lab-5.docker.test.ts',
  'gate/mutants.test.ts',
]
/** These start processes of their own. */
const LONG =
  /\.(wire|docker)\.test\.ts$|\/checker\.test\.ts$|\/workshop\/(cli|update)\/|\/gate\/(source|red-run|released|green-run)/

/** The longest first, so that no processor waits at the end. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification) => {
      const listed = LONGEST.findIndex((end) => moduleId.endsWith(end))
      if (listed >= 0) return listed
      return LONGEST.length + (LONG.test(moduleId) ? 0 : 1)
    }
    const sorted = await super.sort(files)
    return sorted.sort((a, b) => place(a) - place(b))
  }
}

/** Most of these tests wait for sockets and for other processes: with a worker per processor, half the machine would sleep. */
const maxWorkers = 2 * availableParallelism()
/** Some slow tests wait for minutes of real time. Others keep all processors busy. */
const slowWorkers = availableParallelism() + 1

/** See kit/testing/timeout-factor.ts. */
const TIMEOUT_FACTOR = 20

/** Tests of the solutions need no plugin, so Node imports their modules itself. */
const byNode = process.env.LAB_MINE
  ? {}
  : {
      experimental: { viteModuleRunner: false, nodeLoader: false },
      execArgv: ['--import', new URL('./kit/loading/register.mjs', import.meta.url).href],
    }

const isNpmTest = process.env.TEST_SOLUTIONS === '1'
const mine = parseMine(process.env.LAB_MINE || (isNpmTest ? '' : 'all'))
/** The labs whose tests run as in `npm run lab`. */
const ownLabs = isNpmTest ? [] : readCatalog().filter(({ number }) => mine.includes(number))
const ownProjects = labProjects(
  ownLabs.map((lab) => ({ lab, steps: lab.steps })),
  { root: withSlashes(repositoryRoot) },
)

/** An editor lists all tests that it finds. So the kit's own are there only if the command asks for them. */
const namesKitTest = process.argv.slice(2).some((arg) => /(^|[\\/])(kit|checker)([\\/]|$)/.test(arg))
const wantsKitTests = isNpmTest || Boolean(process.env.LAB_MINE) || namesKitTest

const withKitTests = defineConfig({
  plugins: [learnersFiles(process.env.LAB_MINE)],
  test: {
    exclude: [...defaultExclude, ...ownLabs.map(({ name }) => `labs/${name}/tests/**`)],
    pool: 'forks',
    execArgv: [...SHORT_RUN_FLAGS],
    sequence: { sequencer: LongestFirst },
    // No test depends on how fast the machine is; a busy one must not make it red.
    // A test that hangs ends after four minutes, though.
    testTimeout: 12_000 * TIMEOUT_FACTOR,
    hookTimeout: 12_000 * TIMEOUT_FACTOR,
    expect: { poll: { timeout: 10_000 * TIMEOUT_FACTOR } },
    // Only `slowInstalls` use the network. More certificate authorities would double the start of each process.
    env: { TEST_TIMEOUT_FACTOR: `${TIMEOUT_FACTOR}`, NODE_EXTRA_CA_CERTS: '' },
    projects: [
      ...ownProjects,
      {
        extends: true,
        test: {
          name: 'alone',
          include: alone,
          exclude: slow,
          maxWorkers: availableParallelism(),
          sequence: { groupOrder: 4 },
        },
      },
      {
        extends: true,
        test: {
          ...byNode,
          name: 'shared',
          include: everything,
          exclude: [...alone, ...docker, ...slow, ...slowSimulations, ...slowPages, ...slowInstalls],
          isolate: false,
          maxWorkers,
          sequence: { groupOrder: 1 },
        },
      },
      {
        extends: true,
        test: {
          name: 'slow',
          include: slow,
          maxWorkers: slowWorkers,
          sequence: { groupOrder: 3 },
        },
      },
      {
        extends: true,
        test: {
          name: 'slow-pages',
          include: slowPages,
          maxWorkers: slowWorkers,
          sequence: { groupOrder: 5 },
        },
      },
      {
        extends: true,
        test: {
          name: 'slow-installs',
          include: slowInstalls,
          env: { NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '' },
          maxWorkers: slowWorkers,
          sequence: { groupOrder: 5 },
        },
      },
      {
        extends: true,
        test: {
          ...byNode,
          name: 'slow-simulations',
          include: slowSimulations,
          isolate: false,
          maxWorkers: slowWorkers,
          sequence: { groupOrder: 3 },
        },
      },
      {
        extends: true,
        test: {
          ...byNode,
          name: 'docker',
          include: docker,
          exclude: slow,
          isolate: false,
          fileParallelism: false,
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
})

sayWhatIsJudged()

export default wantsKitTests ? withKitTests : defineConfig({ test: { projects: ownProjects } })

/** In a line, once: `npm test` loads this file three times. Standard output may belong to a reporter. */
function sayWhatIsJudged(): void {
  if (process.env.VITEST_JUDGED) return
  process.env.VITEST_JUDGED = 'told'
  if (process.env.LAB_MINE) {
    const labs = `lab${mine.length > 1 ? 's' : ''} ${mine.join(', ')}`
    console.error(`These tests judge your code of ${labs} (labs/*/src), and the solutions of the others.`)
  } else if (isNpmTest) {
    console.error('These tests judge the solutions. For the code that you write: npm run lab 3')
  } else {
    console.error('The tests of the labs judge your code (labs/*/src). npm run lab explains their failures.')
  }
}
