/**
 * Where the headings of released pages are now, so that old links keep working. If you rename or remove a heading,
 * add its address here. `tests/released/site-addresses.txt` lists what was released.
 */
const MOVED: Readonly<Record<string, string>> = {
  'architecture.html#data-and-identities': 'architecture.html#identities',
  'architecture.html#the-lessons': 'architecture.html#the-lessons-and-the-shop',
  'architecture.html#the-shop': 'architecture.html#the-lessons-and-the-shop',
  'authoring.html#adding-a-lab': 'authoring.html#adding-a-step',
  'authoring.html#exporting-a-module': 'maintaining.html#exporting-a-module',
  'authoring.html#following-upstream': 'maintaining.html#following-upstream',
  'authoring.html#recording-a-release': 'maintaining.html#recording-a-release',
  'authoring.html#what-was-green-stays-green': 'maintaining.html#what-was-green-stays-green',
  'benchmarks.html#a-cluster-under-faults': 'benchmarks.html#benchmarks-without-figures',
  'benchmarks.html#api-server': 'benchmarks.html#benchmarks-without-figures',
  'benchmarks.html#grading': 'grading-reference.html#how-long-it-takes',
  'benchmarks.html#grading-on-a-cluster': 'grading-on-a-cluster.html#time-and-load',
  'benchmarks.html#kube-proxy': 'benchmarks.html#benchmarks-without-figures',
  'benchmarks.html#sixty-pods-at-once': 'benchmarks.html#benchmarks-without-figures',
  'benchmarks.html#the-kits-own-tests': 'checks.html',
  'benchmarks.html#the-rest': 'benchmarks.html#starting',
  'benchmarks.html#web-pages': 'benchmarks.html#benchmarks-without-figures',
  'browser.html#commands-in-a-guide': 'browser.html#your-code-at-work',
  'browser.html#hosting': 'publishing.html',
  'browser.html#offline': 'browser.html#your-work',
  'browser.html#the-cluster': 'browser.html#the-playground',
  'chapter-etcd-end.html#all-six-parts': 'part-2-end.html#what-you-have-built',
  'checker.html#mutants': 'kit.html#authoring',
  'checker.html#where-the-processor-time-goes': 'grading-reference.html#how-long-it-takes',
  'checks.html#on-github': 'checks.html#continuous-integration',
  'checks.html#tests-trials-and-benchmarks': 'checks.html',
  'cluster.html#components-on-other-clusters': 'other-clusters.html#components-on-other-clusters',
  'cluster.html#etcd-alone': 'other-clusters.html#etcd-alone',
  'cluster.html#other-container-runtimes': 'other-clusters.html#other-container-runtimes',
  'cluster.html#small-components-in-the-big-cluster': 'small-cluster.html#small-components-in-the-big-cluster',
  'cluster.html#the-finale': 'small-cluster.html#the-finale',
  'cluster.html#the-small-cluster': 'small-cluster.html',
  'cluster.html#versions': 'compatibility.html',
  'dashboard.html#who-can-use-it': 'security.html#the-dashboard-and-the-relay',
  'first-hour.html#green': 'lab-3.4.html#check-your-work',
  'first-hour.html#in-the-browser': 'browser.html',
  'first-hour.html#red': 'lab-3.4.html#task',
  'first-hour.html#the-first-hour': 'first-hour.html',
  'first-hour.html#what-a-scheduler-does': 'lab-3.html',
  'first-hour.html#what-next': 'labs.html',
  'first-hour.html#your-scheduler-in-a-cluster': 'cluster.html',
  'glossary.html#api-server': 'upstream-names.html#api-server',
  'glossary.html#controllers': 'upstream-names.html#controllers',
  'glossary.html#etcd': 'upstream-names.html#etcd',
  'glossary.html#kube-proxy': 'upstream-names.html#kube-proxy',
  'glossary.html#kubelet': 'upstream-names.html#kubelet',
  'glossary.html#scheduler': 'upstream-names.html#scheduler',
  'grading-on-a-cluster.html#the-wall': 'grading-on-a-cluster.html#isolation',
  'grading-on-a-cluster.html#time-cost-and-load': 'grading-on-a-cluster.html#time-and-load',
  'grading.html#a-workshop': 'grading-reference.html#a-workshop',
  'grading.html#an-edition-for-the-classroom': 'editions.html',
  'grading.html#copied-code': 'grading-reference.html#copied-code',
  'grading.html#excusing-a-test': 'grading-reference.html#excusing-a-test',
  'grading.html#github': 'editions.html#github',
  'grading.html#gradescope': 'editions.html#gradescope',
  'grading.html#groups': 'grading-reference.html#groups',
  'grading.html#hidden-tests': 'grading-reference.html#hidden-tests',
  'grading.html#how-long-it-takes': 'grading-reference.html#how-long-it-takes',
  'grading.html#how-students-are-identified': 'grading-reference.html#how-students-are-identified',
  'grading.html#incidents': 'grading-reference.html#incidents',
  'grading.html#lessons': 'grading-reference.html#lessons',
  'grading.html#options': 'grading.html',
  'grading.html#partial-credit': 'grading-reference.html#partial-credit',
  'grading.html#sandboxes': 'grading-reference.html#sandboxes',
  'grading.html#steps-that-passed-at-home': 'grading-reference.html#steps-that-passed-at-home',
  'grading.html#the-wall': 'grading-on-a-cluster.html#isolation',
  'grading.html#thousands-of-submissions': 'grading-on-a-cluster.html',
  'grading.html#time-cost-and-load': 'grading-on-a-cluster.html#time-and-load',
  'grading.html#what-a-determined-student-could-still-do':
    'grading-reference.html#what-a-determined-student-could-still-do',
  'grading.html#what-a-status-means': 'grading-reference.html#what-a-status-means',
  'grading.html#what-is-in-the-folder': 'grading-reference.html#what-is-in-the-folder',
  'grading.html#what-you-can-grade': 'grading-reference.html#what-you-can-grade',
  'grading.html#whom-you-can-grade': 'grading-reference.html#sandboxes',
  'grading.html#your-decisions': 'grading-reference.html#your-decisions',
  'kit.html#cluster': 'kit.html',
  'kit.html#packages': 'maintaining.html#packages',
  'kit.html#testing': 'kit.html',
  'kit.html#verification': 'kit.html#tests',
  'kit.html#workshop': 'kit.html#cli',
  'lab-3.7.html#your-scheduler-in-a-cluster': 'read-3-experiment.html',
  'lab-6.html#iptables-in-three-minutes': 'lab-6.2.html#iptables-in-three-minutes',
  'labs.html#in-the-browser': 'browser.html',
  'labs.html#taking-a-new-version': 'upgrading.html',
  'labs.html#the-short-path': 'labs.html#small-components',
  'labs.html#what-was-green-stays-green': 'upgrading.html',
  'labs.html#working-on-the-labs': 'labs.html',
  'labs.html#writing-a-step': 'kit.html',
  'read-all.html#read-epilogue-experiment-a-release-that-loses-requests':
    'read-all.html#read-releases-experiment-a-release-that-loses-requests',
  'read-all.html#read-epilogue-how-a-rolling-update-works': 'read-all.html#read-releases-how-a-rolling-update-works',
  'read-all.html#read-epilogue-why-a-rolling-update-can-lose-requests':
    'read-all.html#read-releases-why-a-rolling-update-can-lose-requests',
  'read-epilogue.html#experiment-a-release-that-loses-requests':
    'read-releases.html#experiment-a-release-that-loses-requests',
  'read-epilogue.html#how-a-rolling-update-works': 'read-releases.html#how-a-rolling-update-works',
  'read-epilogue.html#why-a-rolling-update-can-lose-requests':
    'read-releases.html#why-a-rolling-update-can-lose-requests',
  'read-releases.html#one-manifest-for-all-three-releases':
    'read-releases.html#one-manifest-for-a-good-and-a-bad-version',
  'read-all.html#read-releases-one-manifest-for-all-three-releases':
    'read-all.html#read-releases-one-manifest-for-a-good-and-a-bad-version',
  'read-autoscaling.html#the-target-room-for-the-time-that-a-pod-needs':
    'read-autoscaling.html#the-target-spare-capacity-while-new-pods-start',
  'read-all.html#read-autoscaling-the-target-room-for-the-time-that-a-pod-needs':
    'read-all.html#read-autoscaling-the-target-spare-capacity-while-new-pods-start',
  'security.html#the-finale': 'security.html#the-dashboard-and-the-relay',
  'publishing.html#watching-five-newcomers': 'publishing.html#usage-data',
  'simulation.html#the-judge': 'labs.html#small-components',
  'simulation.html#the-small-cluster': 'small-cluster.html',
  'simulation.html#the-terminal': 'browser.html#the-terminal',
  'simulation.html#what-the-scenarios-find': 'simulation.html#random-scenarios',
  'teaching.html#a-workshop-of-90-minutes': 'workshop.html#a-workshop-of-90-minutes',
  'teaching.html#a-workshop-of-three-hours': 'workshop.html#a-workshop-of-three-hours',
  'teaching.html#a-workshop-of-two-days': 'workshop.html#a-workshop-of-two-days',
  'teaching.html#lab-1-etcd-with-raft': 'likely-mistakes.html#lab-1-etcd-with-raft',
  'teaching.html#lab-2-api-server': 'likely-mistakes.html#lab-2-api-server',
  'teaching.html#lab-3-scheduler': 'likely-mistakes.html#lab-3-scheduler',
  'teaching.html#lab-4-controllers': 'likely-mistakes.html#lab-4-controllers',
  'teaching.html#lab-5-kubelet': 'likely-mistakes.html#lab-5-kubelet',
  'teaching.html#lab-6-kube-proxy': 'likely-mistakes.html#lab-6-kube-proxy',
  'teaching.html#returning-300-reports': 'grading.html#returning-reports',
  'teaching.html#steps-and-likely-mistakes': 'likely-mistakes.html',
  'teaching.html#teaching-with-the-kit': 'teaching.html#teaching-a-term',
  'thousand-lines.html#break-it': 'small-cluster.html#the-finale',
  'thousand-lines.html#kubernetes-in-a-thousand-lines': 'small-components.html',
  'thousand-lines.html#start-it': 'small-cluster.html',
  'upgrading.html#grading-with-a-newer-checker': 'upgrading.html#if-you-teach',
  'upgrading.html#requests-that-are-now-refused': 'upgrading.html#if-you-run-a-cluster',
  'upgrading.html#if-you-use-the-package': 'upgrading.html',
}

/** Released pages that were renamed, or have become a section of another page. Their headings have kept their names. */
export const MOVED_PAGES: ReadonlyMap<string, string> = new Map([
  ['finding-faults.html', 'incidents.html#finding-faults'],
  ['thousand-lines.html', 'small-components.html'],
])

/** The core steps, in which "See it" has replaced "Check your work". */
const WITH_EXPERIMENT = /^(1\.[1239]|2\.[1379]|3\.[1237]|4\.[236]|5\.[245]|6\.[2346])$/

/** Takes an address such as `labs.html#the-short-path`. Returns undefined if it has not moved. */
export function movedAddress(address: string): string | undefined {
  const [, step, heading] = /^lab-(\d\.\d+)\.html#(checkpoint|check-your-work)$/.exec(address) ?? []
  if (step && WITH_EXPERIMENT.test(step)) return `lab-${step}.html#see-it`
  if (heading === 'checkpoint') return `lab-${step}.html#check-your-work`
  const withRules = /^(lab-\d)\.\d+\.html#what-the-tests-expect$/.exec(address)?.[1]
  if (withRules) return `${withRules}.html#what-the-tests-expect`
  const lab = /^(lab-\d)\.\d+\.html#the-end-of-the-core$/.exec(address)?.[1]
  if (lab) return `${lab}-end.html`
  if (Object.hasOwn(MOVED, address)) return MOVED[address]
  const experiment = /^(?:lab-|read-|read-all\.html#read-)(1\.9|2\.9|3\.7|4\.6|5\.5|6\.6)(?:\.html#|-)experiment-/
  const closed = experiment.exec(address)?.[1]?.[0]
  if (closed)
    return address.startsWith('read-all') ? `read-all.html#read-${closed}-experiment` : `read-${closed}-experiment.html`
  const [file = '', anchor] = address.split('#')
  const place = MOVED_PAGES.get(file)
  return place && anchor ? `${fileOf(place)}#${anchor}` : place
}

/**
 * All steps were released with these headings, but a step of a core now chooses its own. Such an address needs no new
 * place: a browser shows the heading if the step still has it, and otherwise the top of the step's page.
 */
export function leadsToItsPage(address: string, coreSteps: readonly string[]): boolean {
  const step = /^lab-(\d\.\d+)\.html#(why-it-exists|the-idea|invariants|predict)$/.exec(address)?.[1]
  return step !== undefined && coreSteps.includes(step)
}

export function fileOf(address: string): string {
  return address.replace(/#.*/, '')
}
