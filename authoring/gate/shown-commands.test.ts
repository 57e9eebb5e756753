/**
 * The gate for the commands that texts show. In a new terminal, a learner's kubectl may talk to a cluster at work. So a
 * command that deletes, drains, cordons or taints names a context of the kit, or only objects with our names. The pages
 * of the labs and of the manual also follow the rules of `cluster-problems.ts`.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { inSuggestedOrder } from '#course/core.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { type StepRights, stepProblems, wrongClusterProblems } from './cluster-problems.ts'
import { canHarm, commandLinesIn, HARMS, lacksEvents } from './harmful-commands.ts'
import { packedFiles } from './packed-files.ts'

/** The programs in these files type their commands themselves, and no learner reads them there. */
const NOT_SHOWN = /^extras\/(incidents\/(?!cli\/|grading\/)|\w+\/tests\/).*\.ts$|\.test\.ts$/
/** A button types its command into a page's terminal, or the finale tells which generated pod it has deleted. */
const ECHOES = [
  'extras/site/cluster/actions.ts',
  'extras/site/cluster/page/tour-cards.ts',
  'extras/site/editor/situations.ts',
  'extras/site/home/page/living-cluster.ts',
  'cli/finale/experiments.ts',
]

/** Its participants have only a browser, whose terminal reaches no real cluster. */
const FOR_BROWSER = 'docs/workshop.md'
/** Step 2.4 asks about an image's name in a dry run, and step 5.12 shows a pull that fails. */
const MISSING_IMAGES: Readonly<Record<string, string>> = { '2.4': 'registry:5000/web', '5.12': 'nosuch:1' }

function shownTexts(): [place: string, text: string][] {
  return packedFiles(root)
    .filter((path) => /\.(md|sh|yaml|ts)$/.test(path) && !NOT_SHOWN.test(path) && !ECHOES.includes(path))
    .map((path): [string, string] => [path, readFileSync(join(root, path), 'utf8')])
}

/** By the path of each step's guide. */
function rightsOfSteps(): Map<string | undefined, StepRights> {
  const rights = new Map<string | undefined, StepRights>()
  const labsSoFar: number[] = []
  for (const lab of inSuggestedOrder(readCatalog())) {
    labsSoFar.push(lab.number)
    for (const { id, guide, whole, small } of lab.steps) {
      const startsWithLabs = id === lab.core.steps[0] ? [...labsSoFar] : undefined
      rights.set(guide, { startsWithLabs, missingImage: MISSING_IMAGES[id], hasOwnStart: whole === true && !small })
    }
  }
  return rights
}

const texts = shownTexts()
const shown = texts.flatMap(([place, text]) => commandLinesIn(text).map((command) => ({ place, command })))
const placesOf = (isWrong: (command: string) => boolean) =>
  shown.filter(({ command }) => isWrong(command)).map(({ place, command }) => `${place}: ${command.trim()}`)

it('reads guides, lessons, demos, examples, docs and messages', () => {
  const places = placesOf((command) => HARMS.test(command)).join('\n')
  const kinds = ['labs/03-scheduler/guide/', 'shop/lessons/', '/demos/', 'examples/', 'docs/', 'shop/exercises/']
  for (const kind of kinds) expect(places).toContain(kind)
})

it('shows no command that can harm another cluster (if not: add --context=brain-and-muscle-default)', () => {
  expect(placesOf(canHarm)).toEqual([])
})

it('names the cluster of each command that writes, in the labs and in the manual', () => {
  const pages = texts.filter(
    ([path]) => /^(labs|docs|extras\/lessons\/chapters)\/.*\.md$/.test(path) && path !== FOR_BROWSER,
  )
  expect(pages.map(([path]) => path)).toEqual(expect.arrayContaining(['labs/epilogue.md', 'docs/teaching.md']))
  expect(pages.flatMap(([path, text]) => wrongClusterProblems(text).map((each) => `${path}: ${each}`))).toEqual([])
})

it("shows only commands in the steps' guides that suit the learner's running cluster", () => {
  const rights = rightsOfSteps()
  const guides = texts.filter(([path]) => /^labs\/[^/]+\/guide\/.*\.md$/.test(path))
  expect(guides.map(([path]) => path)).toEqual(expect.arrayContaining([...rights.keys()]))
  const problems = guides.flatMap(([path, text]) =>
    stepProblems(text, rights.get(path)).map((each) => `${path}: ${each}`),
  )
  expect(problems).toEqual([])
})

it('asks for the Events where it describes several pods or ReplicaSets', () => {
  expect(placesOf(lacksEvents)).toEqual([])
})

it.each([
  'Then `kubectl delete deployments,pods --all` cleans up.',
  'kubectl delete pods -A -l app=sale',
  'kubectl delete deployment web     # --context=incident',
  'kubectl delete deploy/web',
  'kubectl -n kube-system delete deployment coredns',
  'kubectl delete $(kubectl get pods -o name --context=incident | head -1)',
  'kubectl get pods -o name --context=incident | xargs kubectl delete',
  'kubectl delete -f kit/examples/hello.yaml',
  'kubectl delete pod lost web',
  'Run `kubectl drain\nnode-1`.',
  'kubectl cordon node-1 --context=work',
  'kubectl get nodes --context=incident; kubectl taint nodes --all a=b:NoSchedule',
])('refuses %j', (text) => {
  expect(commandLinesIn(text).filter(canHarm)).toHaveLength(1)
})

const DEFAULT = 'export KUBECONFIG=.cluster/default/kubeconfig'
const BOOK = 'export KUBECONFIG=.cluster/book/kubeconfig'
const block = (...commands: string[]) => ['```sh', ...commands, '```\n'].join('\n')

it.each([
  block('kubectl apply -f shop.yaml'),
  block('kubectl -n shop rollout restart deployment shop'),
  block('kubectl delete pod web --context=brain-and-muscle-default'),
  block('OLD=$(kubectl create configmap a -o yaml)'),
  block('kubectl create configmap a --dry-run=client -o yaml | kubectl apply -f -'),
  block('kubectl get pods', DEFAULT, 'kubectl scale deployment shop --replicas=2'),
  block(DEFAULT) + block('kubectl label pod web a=b'),
  block('export KUBECONFIG=~/.kube/config', 'kubectl label pod web a=b'),
  block(DEFAULT, 'unset KUBECONFIG', 'kubectl label pod web a=b'),
  block(DEFAULT, 'kubectl delete pod web --context=brain-and-muscle-book'),
  block(BOOK, 'npm run cluster -- stop node-2', 'kubectl get nodes'),
  block(BOOK, 'kubectl get nodes', 'docker exec bm-default-node-1 iptables-save'),
  block(DEFAULT, 'npm start -- --small --detach', 'kubectl get nodes'),
  block('npm run cluster -- kill kubelet-node-1', 'kubectl get pods'),
  '1. Then:\n\n   ```\n   kubectl \\\n     run web\n   ```\n',
  'Run `kubectl apply -f web.yaml`.',
  'Run `kubectl scale\ndeployment/web --replicas=2`.',
  'Run `kubectl --context=brain-and-muscle-small cordon node-1`.',
])('finds that this may reach the wrong cluster: %j', (page) => {
  expect(wrongClusterProblems(page)).toHaveLength(1)
})

it.each([
  block('npm start -- --name book --detach', BOOK, 'kubectl run web', 'docker exec bm-book-node-1 ip route'),
  block('kubectl get pods', 'kubectl rollout status deployment shop', 'kubectl run web --dry-run=server'),
  '```console\n$ kubectl apply -f shop.yaml\n```\n',
  `In a cluster outside the kit, type:\n\n${block('kubectl apply -f shop.yaml')}`,
  'What do `kubectl delete pod --force`, `kubectl set image` and `kubectl rollout undo` do?',
])('accepts %j', (page) => {
  expect(wrongClusterProblems(page)).toEqual([])
})

it.each([
  block('npm start -- --mine 4 --nodes 3'),
  block('npm start -- --small 3,5'),
  block('npm start -- --name other'),
  block('npm run cluster -- down'),
  'Try it with `npm start -- --mine 4`.',
  block('npm start -- --name book --runtime fake'),
  block('kubectl create deployment web --image=web'),
  block('kubectl run web --image brain-and-muscle/shop:9'),
  block('kubectl set image deployment web web=web:2'),
  block(`kubectl patch pod web -p '{"spec":{"containers":[{"name":"web","image":"nginx"}]}}'`),
])('finds that this fails beside a running cluster with real containers: %j', (page) => {
  expect(stepProblems(page)).toHaveLength(1)
})

it('allows a lab one start, which keeps the earlier labs running', () => {
  const problemsOf = (page: string) => stepProblems(page, { startsWithLabs: [3, 4] })
  expect(problemsOf(block('npm start -- --mine all --watch'))).toEqual([])
  expect(problemsOf(`${block('npm start -- --mine 4 --watch')}\nWith earlier labs: \`--mine 3,4\`.`)).toEqual([])
  expect(problemsOf(block('npm start -- --mine 4 --watch'))).toHaveLength(1)
  expect(problemsOf(block('npm start -- --mine all', 'npm start -- --mine all'))).toHaveLength(1)
})
