/**
 * Which test files run together, and which are slow. `kit-projects.ts` makes a Vitest project of each group.
 * `samples.ts` lists what CI leaves out of the slow tests.
 */

export const everything = ['labs/*/tests/**/*.test.ts', '{authoring,checker,cli,kit,tests}/**/*.test.ts']
/** These replace modules with `vi.mock`. So each gets its own process, in which Vite loads the modules. */
export const alone = [
  'authoring/gate/windows.test.ts',
  'tests/*/interrupted-*.test.ts',
  'tests/soak/simulation-report.test.ts',
  'kit/cluster/programs/small-program.test.ts',
  'kit/cluster/operations/control-component.test.ts',
  'kit/simulation/terminal/explain-decision.test.ts',
  'cli/checker/classes/*.test.ts',
]
/** Minutes of CPU time, for checks that rarely change: `npm run soak -- tests` runs them, and `npm test -- <word>` one of them. */
export const slow = [
  'checker/{judge/hostile.docker,interrupt,full-points,same-verdict,cluster/*.docker}.test.ts',
  'checker/grade/partial-credit.test.ts',
  'kit/cluster/tests/{real-components,real-etcd,sleep,start-and-stop,stubs}.wire.test.ts',
  'kit/cluster/tests/{engine-restart,examples,dual-stack,public-apps,stop}.docker.test.ts',
  'kit/cluster/{small,host,network,readiness}/*.docker.test.ts',
  'kit/course/lessons/shop/find-cause.wire.test.ts',
  'checker/lessons-in-sandbox.test.ts',
  'cli/{incident,lesson}.wire.test.ts',
  'kit/pages/dashboard/dashboard.wire.test.ts',
  'kit/simulators/etcd-members.test.ts',
  'tests/apiserver/{hostile-connections,streams.wire}.test.ts',
  'tests/etcd/{differential,initial-snapshot,linearizability,membership,move-leader,pre-vote,snapshots}.wire.test.ts',
  'tests/etcd/{etcdctl-maintenance,watch-guarantees}.wire.test.ts',
  'tests/etcd/{soak,soak-mutants}.test.ts',
  'tests/{first-day,folder-accidents,folder-sequences,pasted-readme}.wire.test.ts',
  'tests/guides/*.docker.test.ts',
  'tests/kubelet/{containerd,private-images,volume-walls}.docker.test.ts',
  'tests/released/later-day.wire.test.ts',
  'tests/soak/{cluster.wire,soak}.test.ts',
  'cli/{first-step,green-parts}.test.ts',
  'cli/{harm,keep-work,solution,stuck}.test.ts',
  'authoring/gate/{mutants,green-run,part-marks,released-steps,released-work}.test.ts',
  // It repeats `npm run typecheck` and `npm run lint`, which contributors run before a commit.
  'authoring/gate/source.test.ts',
]
/**
 * Slow tests that load a simulated cluster or an API server. They share their processes, so that these modules are
 * loaded only once. A test that changes the environment or measures memory belongs in `slow`.
 */
export const slowShared = [
  'checker/incidents/replay.test.ts',
  'kit/incidents/causes.test.ts',
  'kit/incidents/components/components.test.ts',
  'kit/pages/cluster/released-links.test.ts',
  'kit/pages/cluster/session.test.ts',
  'kit/pages/editor/situations.test.ts',
  'kit/simulation/cluster.test.ts',
  'kit/simulation/rules/valid-manifests.test.ts',
  'kit/simulation/small/in-big-cluster.test.ts',
  'kit/simulation/terminal/terminal.test.ts',
  'kit/simulation/workloads/scenario.test.ts',
  'tests/apiserver/kubectl/create-each-kind.wire.test.ts',
  'tests/apiserver/kubectl/{discovery,change}.wire.test.ts',
  'tests/apiserver/{counting.wire,kms-upstream.wire,internal-errors}.test.ts',
  'tests/controllers/example-operator.wire.test.ts',
  'tests/controllers/polling-operator.test.ts',
  'tests/guides/page-terminal.test.ts',
  'tests/lessons/no-false-notes.test.ts',
  'tests/recordings/controllers/more-scenarios.test.ts',
  'tests/recordings/kubectl/page-kubectl.wire.test.ts',
  'tests/released/controller-games.test.ts',
  'tests/shop/lessons.test.ts',
  'tests/simulation/{engines,examples}.wire.test.ts',
  'tests/small/first-week.test.ts',
  'tests/small/other-shapes-nodes.test.ts',
  'tests/small/others-in-big-cluster.test.ts',
  'tests/small/released-designs.test.ts',
  'tests/soak/simulation.test.ts',
  'authoring/gate/{demos,figures,lesson-variants}.test.ts',
  'authoring/switches/replay.test.ts',
]
/**
 * In these slow tests, a browser talks to a server. They begin when all tests with Docker have ended: containers change
 * the machine's network addresses, and Chromium then cancels requests, even to 127.0.0.1 (ERR_NETWORK_CHANGED).
 */
export const slowPages = [
  'kit/pages/{book,cluster,editor,lessons,puzzle,saved-work,shop,switches}/*.wire.test.ts',
  'kit/pages/{dashboard,incidents}/page.wire.test.ts',
  'kit/pages/site/{bad-hosts,in-browser,update}.wire.test.ts',
]
/**
 * These slow tests install packages, perhaps through a proxy with a certificate authority of its own. One of them opens
 * a site, so they run together with `slowPages`.
 */
export const slowInstalls = ['cli/node-versions.wire.test.ts', 'cli/edition/*.wire.test.ts']
export const docker = ['{labs,kit,checker,cli,tests,authoring}/**/*.docker.test.ts']
/**
 * Files that take minutes, in the order in which they begin. Those that mostly wait stand between those that compute.
 */
export const LONGEST = [
  'soak/simulation.test.ts',
  'guides/chapters.docker.test.ts',
  'edition/package.wire.test.ts',
  'guides/lab-4.docker.test.ts',
  'editor/all-steps.wire.test.ts',
  'grade-on-cluster.docker.test.ts',
  'editor/browsers.wire.test.ts',
  'cluster/page.wire.test.ts',
  'guides/lab-1.docker.test.ts',
  'guides/lab-3.docker.test.ts',
  'checker/full-points.test.ts',
  'guides/lab-5.docker.test.ts',
  'gate/mutants.test.ts',
]
/** These start processes of their own. */
export const LONG =
  /\.(wire|docker)\.test\.ts$|\/checker\.test\.ts$|\/cli\/|\/gate\/(source|lessons|red-run|released|green-run)/
