/**
 * Where the headings of released pages are now, so that old links keep working. If you rename or remove a heading,
 * add its address here. `kit/verification/released/site-addresses.txt` lists what was released.
 */
const MOVED: Readonly<Record<string, string>> = {
  'architecture.html#data-and-identities': 'architecture.html#identities',
  'benchmarks.html#the-kits-own-tests': 'checks.html',
  'benchmarks.html#the-rest': 'benchmarks.html#starting',
  'browser.html#commands-in-a-guide': 'browser.html#your-code-at-work',
  'browser.html#offline': 'browser.html#hosting',
  'browser.html#the-cluster': 'browser.html#the-playground',
  'chapter-etcd-end.html#all-six-parts': 'part-2-end.html#what-you-have-built',
  'checker.html#where-the-processor-time-goes': 'benchmarks.html#grading',
  'checks.html#tests-trials-and-benchmarks': 'checks.html',
  'cluster.html#versions': 'compatibility.html',
  'first-hour.html#green': 'lab-3.4.html#check-your-work',
  'first-hour.html#in-the-browser': 'browser.html',
  'first-hour.html#red': 'lab-3.4.html#task',
  'first-hour.html#the-first-hour': 'first-hour.html',
  'first-hour.html#what-a-scheduler-does': 'lab-3.html',
  'first-hour.html#what-next': 'labs.html',
  'first-hour.html#your-scheduler-in-a-cluster': 'cluster.html',
  'grading-on-a-cluster.html#the-wall': 'grading-on-a-cluster.html#isolation',
  'grading-on-a-cluster.html#time-cost-and-load': 'grading-on-a-cluster.html#time-and-load',
  'grading.html#an-edition-for-the-classroom': 'editions.html',
  'grading.html#github': 'editions.html#github',
  'grading.html#gradescope': 'editions.html#gradescope',
  'grading.html#options': 'grading.html',
  'grading.html#the-wall': 'grading-on-a-cluster.html#isolation',
  'grading.html#thousands-of-submissions': 'grading-on-a-cluster.html',
  'grading.html#time-cost-and-load': 'grading-on-a-cluster.html#time-and-load',
  'grading.html#whom-you-can-grade': 'grading.html#sandboxes',
  'labs.html#in-the-browser': 'browser.html',
  'labs.html#taking-a-new-version': 'upgrading.html',
  'labs.html#the-short-path': 'labs.html#small-components',
  'labs.html#what-was-green-stays-green': 'upgrading.html',
  'labs.html#working-on-the-labs': 'labs.html',
  'labs.html#writing-a-step': 'kit.html',
  'simulation.html#the-judge': 'labs.html#small-components',
  'simulation.html#the-small-cluster': 'cluster.html#the-small-cluster',
  'simulation.html#the-terminal': 'browser.html#the-terminal',
  'simulation.html#what-the-scenarios-find': 'simulation.html#random-scenarios',
  'teaching.html#lab-1-etcd-with-raft': 'likely-mistakes.html#lab-1-etcd-with-raft',
  'teaching.html#lab-2-api-server': 'likely-mistakes.html#lab-2-api-server',
  'teaching.html#lab-3-scheduler': 'likely-mistakes.html#lab-3-scheduler',
  'teaching.html#lab-4-controllers': 'likely-mistakes.html#lab-4-controllers',
  'teaching.html#lab-5-kubelet': 'likely-mistakes.html#lab-5-kubelet',
  'teaching.html#lab-6-kube-proxy': 'likely-mistakes.html#lab-6-kube-proxy',
  'teaching.html#returning-300-reports': 'grading.html#returning-reports',
  'teaching.html#steps-and-likely-mistakes': 'likely-mistakes.html',
  'thousand-lines.html#break-it': 'cluster.html#the-finale',
  'thousand-lines.html#kubernetes-in-a-thousand-lines': 'thousand-lines.html',
  'thousand-lines.html#start-it': 'cluster.html#the-small-cluster',
  'upgrading.html#grading-with-a-newer-checker': 'upgrading.html#if-you-teach',
}

/** Takes an address such as `labs.html#the-short-path`. Returns undefined if it has not moved. */
export function movedAddress(address: string): string | undefined {
  const step = /^(lab-\d\.\d+\.html)#checkpoint$/.exec(address)?.[1]
  if (step) return `${step}#check-your-work`
  return Object.hasOwn(MOVED, address) ? MOVED[address] : undefined
}
