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
const NEWEST_AND_OLDEST_RELEASE = ['2ad227ea', '7e68a58']

export const SAMPLES = {
  'soak/simulation.test': { cases: 'seeds', first: 3 },
  'etcd/soak.test': { cases: 'ranges of seeds', first: 2 },
  'etcd/soak-mutants': { cases: 'mutants', first: 4 },
  'gate/green-run': { cases: 'steps', only: ONE_STEP_OF_EACH_LAB },
  'gate/part-marks': { cases: 'steps', only: ['2.1', '4.2', '3.3'] },
  'gate/demos': { cases: 'steps', only: [...ONE_STEP_OF_EACH_LAB, '3.13'] },
  'gate/released-steps': { cases: 'releases', only: NEWEST_AND_OLDEST_RELEASE },
  'gate/released-work': { cases: 'releases', only: NEWEST_AND_OLDEST_RELEASE },
  'gate/lesson-variants': { cases: 'chapters', only: ['scheduler', 'proxy'] },
  // The other lessons are played only with our answer.
  'shop/lessons': { cases: 'lessons', only: ['shop-night', 'shop-service', 'shop-readiness'] },
  'lessons/page.wire': { cases: 'chapters', only: ['scheduler', 'etcd'] },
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
  'book/run-in-cluster': { cases: 'pages', only: ['read-3.8.html', 'lab-4.3.html', 'read-4.4.html', 'read-4.5.html'] },
  // For each chapter, these are a setting that meets its goal, and one that does not.
  'switches/replay': { cases: 'settings', first: 2 },
  'incidents/causes': { cases: 'causes and attempts', first: 1 },
  'incidents/components/components': { cases: 'causes', first: 1 },
  'cli/incident.wire': { cases: 'further incidents', only: ['endless-drain'] },
  // Only the run with a git URL also installs the packages of a new workshop.
  'edition/package': { cases: 'ways to install', only: ['a tarball'] },
  // CI runs the other slow tests on Node 24.
  'cli/node-versions': { cases: 'versions of Node.js', only: ['20'] },
} as const satisfies Record<string, Sample>

/** Each of these files needs a minute or more. A sampled run leaves them out altogether. */
export const FILES_LEFT_OUT: readonly string[] = [
  'checker/cluster/grade-on-cluster.docker.test.ts',
  'kit/cluster/tests/public-apps.docker.test.ts',
  'kit/cluster/tests/sleep.wire.test.ts',
  'kit/course/lessons/shop/find-cause.wire.test.ts',
  'kit/verification/simulation/engines.wire.test.ts',
  'kit/verification/simulation/examples.wire.test.ts',
]

export type Sweep = keyof typeof SAMPLES
