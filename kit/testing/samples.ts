/**
 * The one list of what `npm test -- --sampled` leaves out, and with it CI.
 *
 * A sweep is a test that repeats one check for many cases. With `--sampled`, it runs the fixed sample below. Otherwise,
 * it runs whole: `npm test -- <its name in this list>`. A test that is not listed here always runs whole.
 */

export type Sample = { readonly cases: string } & (
  | { /** So many cases from the beginning, of each group if the sweep has groups. */ readonly first: number }
  | { /** The cases with these names. */ readonly only: readonly string[] }
)

const ONE_STEP_OF_EACH_LAB = ['1.2', '2.4', '3.4', '4.3', '5.2', '6.2']
const NEWEST_AND_OLDEST_RELEASE = ['9e4acb12', '7e68a58']

export const SAMPLES = {
  'soak/simulation.test': { cases: 'seeds', first: 3 },
  'etcd/soak.test': { cases: 'ranges of seeds', first: 2 },
  'etcd/soak-mutants': { cases: 'mutants', first: 4 },
  'gate/green-run': { cases: 'steps', only: ONE_STEP_OF_EACH_LAB },
  'gate/part-marks': { cases: 'steps', only: ['2.1', '3.3'] },
  'gate/demos': { cases: 'steps', only: [...ONE_STEP_OF_EACH_LAB, '3.13'] },
  'gate/released-steps': { cases: 'releases', only: NEWEST_AND_OLDEST_RELEASE },
  'gate/released-work': { cases: 'releases', only: NEWEST_AND_OLDEST_RELEASE },
  'gate/lesson-variants': { cases: 'chapters', only: ['scheduler', 'proxy'] },
  // The other lessons are played only with our answer.
  'shop/lessons': { cases: 'lessons', only: ['shop-night', 'shop-service', 'shop-readiness'] },
  'lessons/page.wire': { cases: 'chapters', only: ['scheduler', 'etcd'] },
  // The printed code of all labs is compared with ours in any case.
  'cli/solution': { cases: 'labs whose pasted core runs', only: ['03-scheduler'] },
  'cli/green-parts': { cases: 'steps', only: ONE_STEP_OF_EACH_LAB },
  'same-verdict': { cases: 'students', first: 1 },
  'same-verdict.test': { cases: 'steps', only: ['1.7'] },
  'full-points': { cases: 'steps', only: [...ONE_STEP_OF_EACH_LAB, '3.13'] },
  'editor/situations': { cases: 'steps', only: ['1.1', '2.4', '3.11', '4.10', '5.9', '6.10', '3.13'] },
  'editor/all-steps': { cases: 'steps', only: [...ONE_STEP_OF_EACH_LAB, '3.13'] },
  // The lessons run in all three browsers.
  'shop/page.wire': { cases: 'browsers', only: ['Chromium'] },
  'editor/browsers': { cases: 'browsers', only: ['Chromium'] },
  'pages/cluster/browsers': { cases: 'browsers', only: ['Firefox'] },
  'puzzle/browsers': { cases: 'browsers', only: ['Chromium'] },
  // The puzzle of 6.6 loads the most.
  'puzzle/browsers.wire': { cases: 'pages on a phone', only: ['index.html', 'read-3.2.html', 'read-6.6.html'] },
  'guides/lab-1': { cases: 'sections', only: ['1.1 Predict', '1.6 Predict'] },
  'guides/lab-2': { cases: 'sections', only: ['2.4 Predict', '2.10 Predict'] },
  'guides/lab-3': { cases: 'sections', only: ['3.2 Predict', '3.4 Predict'] },
  'guides/lab-4': { cases: 'sections', only: ['4.3 Predict', '4.19 Predict'] },
  'guides/lab-5': { cases: 'sections', only: ['5.4 Predict', '5.6 Predict'] },
  'guides/lab-6': { cases: 'sections', only: ['6.8 Check your work'] },
  'guides/chapters': { cases: 'chapters', only: ['02-apiserver/kubectl'] },
  'guides/page-terminal': { cases: 'sections', first: 3 },
  'book/run-in-cluster': { cases: 'pages', only: ['read-3.8.html', 'lab-4.3.html'] },
  'book/run-in-cluster.wire': { cases: 'pages with a second click', only: ['read-4.4.html'] },
  // For each chapter, these are a setting that meets its goal, and one that does not.
  'switches/replay': { cases: 'settings', first: 2 },
  'switches/replay.test': { cases: 'other seeds', first: 1 },
  'incidents/causes': { cases: 'causes and attempts', first: 1 },
  'incidents/components/components': { cases: 'causes', first: 1 },
  'cli/incident.wire': { cases: 'further incidents', only: ['endless-drain'] },
  // Only the run with a git URL also installs the packages of a new workshop.
  'edition/package': { cases: 'ways to install', only: ['a tarball'] },
  // The oldest version, because `.ci/run` runs the other slow tests on a newer one if it can.
  'cli/node-versions': { cases: 'versions of Node.js', only: ['20'] },
} as const satisfies Record<string, Sample>

/** Each of these files needs about a minute, or more. A sampled run leaves them out altogether. */
export const FILES_LEFT_OUT: readonly string[] = [
  'checker/cluster/grade-on-cluster.docker.test.ts',
  'kit/cluster/tests/dual-stack.docker.test.ts',
  'kit/cluster/tests/engine-restart.docker.test.ts',
  'kit/cluster/tests/public-apps.docker.test.ts',
  'kit/cluster/tests/sleep.wire.test.ts',
  'kit/course/lessons/shop/find-cause.wire.test.ts',
  'tests/simulation/engines.wire.test.ts',
  'tests/simulation/examples.wire.test.ts',
  'tests/soak/cluster.wire.test.ts',
]

/**
 * The titles of long tests that a sampled run skips, while the rest of their file runs. No other test may depend on
 * them. Tests of sandboxes, of permissions and of released data do not belong here.
 */
export const TESTS_LEFT_OUT: Readonly<Record<string, readonly string[]>> = {
  'checker/grade/partial-credit.test.ts': [
    'lets a function that ends its process cost neither the other parts, nor a step that calls it',
  ],
  'checker/same-verdict.test.ts': [
    'name the function of an extension that makes a right step fail',
    'give no silent 0 for a syntax error in the file of another step that exports a helper',
    'both pass a step beside a deleted extension, and with an unused draft that assigns to a constant',
  ],
  'kit/cluster/tests/examples.docker.test.ts': [
    'a Job shares the work of a queue among its pods',
    'an autoscaler follows the load of a web server',
  ],
  'kit/pages/cluster/page.wire.test.ts': [
    'lets the last card of the tour wait until the pods of the failed node are replaced',
    'runs every example that it offers, starts the Job of a CronJob, and collects an orphaned pod',
    'sums up many pods',
  ],
  'kit/pages/editor/browsers.wire.test.ts': ['runs all snippets of the guides'],
  'kit/pages/incidents/page.wire.test.ts': [
    'applies the file of the editor in a ticket, keeps it, and tells the second half',
  ],
  'kit/pages/lessons/page.wire.test.ts': [
    'names a missing await in code that passes, leads to its line, and shows what the code prints',
  ],
  'kit/pages/shop/page.wire.test.ts': ['plays a fault on a click, beside the code of before'],
  // CI runs these under Wine, and `.ci/portable` runs them on each system.
  'tests/first-day.wire.test.ts': [
    'passes a shop lesson',
    'solves an incident',
    'starts a cluster, rolls out a Deployment, kills a component, and stops the cluster',
  ],
  'cli/incident.wire.test.ts': ['lets the player fix a copy of the scheduler'],
  'cli/lesson.wire.test.ts': [
    'says if the code is the cause in a shop lesson, offers ours, and lets the lesson be skipped',
  ],
  'cli/edition/edition.wire.test.ts': ['gives full points for a right solution, and runs a cluster with it'],
  'cli/edition/package.wire.test.ts': ['passes the tests in Vitest'],
}

export type Sweep = keyof typeof SAMPLES
