/**
 * The gate for the commands that texts show. In a new terminal, a learner's kubectl may talk to a cluster at work. So a
 * command that deletes, drains, cordons or taints names a context of the kit, or only objects with our names.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { INCIDENTS } from '#incidents/list.ts'
import { scenarioOf, seedFor } from '#incidents/start.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { packedFiles } from './packed-files.ts'

/** Our texts create these objects. Names such as web, shop and node-1 do not belong here: other clusters have them. */
const OUR_OBJECTS = [
  /^configmap (a|note)$/,
  /^deployment sale$/,
  /^namespace stuck$/,
  /^pdb keep-shop$/,
  /^pod (lost|counter-\d)$/,
  /^pods -l app=sale$/,
  /^pvc( data-counter-\d)+$/,
  /^quota q$/,
  /^validatingwebhookconfiguration nobody$/,
]
/** The learner has to choose what stands for NAME or FILE. */
const PLACEHOLDER = /^(\w+ NAME|-f FILE)$/
const CONTEXT_OF_KIT = / --context[= ](brain-and-muscle-\S+|incident|simulation)( |$)/
/** These flags choose no objects. */
const HOW_TO_DELETE = /^--(wait|force|cascade|grace-period)\b/
const HARMS = /(xargs .*)?kubectl(?: -\S+(?: \S+)??)* (delete|drain|cordon|uncordon|taint)(?![\w,.-])(.*)/
/** What follows these is a remark, another command, or the end of a code span or a string. */
const END_OF_COMMAND = /`|'(?=[,\])]|$)| {2,}| #|;|&&|\||─/

/** The programs in these files type their commands themselves, and no learner reads them there. */
const NOT_SHOWN = /^(kit\/incidents|tests)\/.*\.ts$|\.test\.ts$/
/** A button types its command into a page's terminal, or the finale tells which generated pod it has deleted. */
const ECHOES = [
  'kit/pages/cluster/actions.ts',
  'kit/pages/cluster/page/tour-cards.ts',
  'kit/pages/editor/situations.ts',
  'kit/pages/home/page/living-cluster.ts',
  'cli/finale/experiments.ts',
]

function commandsIn(text: string): string[] {
  const withWholeSpans = text.replace(/`kubectl[^`]*`/g, (span) => span.replace(/\n\s*/g, ' '))
  const withoutInnerCommands = withWholeSpans.replace(/\$\([^()]*\)/g, (inner) =>
    HARMS.test(inner) ? inner : '$INNER',
  )
  return withoutInnerCommands.split('\n').flatMap((line) => line.split(END_OF_COMMAND))
}

function canHarm(command: string): boolean {
  const [, xargs, verb, rest = ''] = HARMS.exec(command) ?? []
  if (!verb || CONTEXT_OF_KIT.test(command)) return false
  const words = rest.split(' ').filter((word) => word !== '' && !HOW_TO_DELETE.test(word))
  const target = words.join(' ')
  if (xargs || target.includes('$')) return true
  if (verb !== 'delete') return target !== ''
  // A kind without a name only mentions the command.
  return /[ /]|^-/.test(target) && ![PLACEHOLDER, ...OUR_OBJECTS].some((harmless) => harmless.test(target))
}

/** Since 1.36, kubectl leaves out the Events unless it describes exactly one object. */
function lacksEvents(command: string): boolean {
  return /kubectl describe (pods|replicasets?)( -|\s*$|")/.test(command) && !command.includes('--show-events')
}

function shownTexts(): [place: string, text: string][] {
  const files = packedFiles(root)
    .filter((path) => /\.(md|sh|yaml|ts)$/.test(path) && !NOT_SHOWN.test(path) && !ECHOES.includes(path))
    .map((path): [string, string] => [path, readFileSync(join(root, path), 'utf8')])
  const incidents = INCIDENTS.flatMap((incident) =>
    incident.causes.map((cause): [string, string] => {
      const { report, hints, debrief, repairs } = scenarioOf(incident, seedFor(incident, cause)).scenario
      const path = debrief.path.flatMap(({ command, meaning }) => [command, meaning])
      const prose = [debrief.cause, debrief.prevention, debrief.inRealClusters, debrief.inPowerShell]
      return [`${incident.id}, ${cause}`, [report, ...hints, ...path, ...prose, Object.values(repairs)[0]].join('\n')]
    }),
  )
  return [...files, ...incidents]
}

const shown = shownTexts().flatMap(([place, text]) => commandsIn(text).map((command) => ({ place, command })))
const placesOf = (isWrong: (command: string) => boolean) =>
  shown.filter(({ command }) => isWrong(command)).map(({ place, command }) => `${place}: ${command.trim()}`)

it('reads guides, lessons, demos, examples, docs, messages and debriefs', () => {
  const places = placesOf((command) => HARMS.test(command)).join('\n')
  const kinds = ['labs/03-scheduler/guide/', 'shop/lessons/', '/demos/', 'examples/', 'docs/', 'shop/exercises/']
  for (const kind of [...kinds, 'endless-drain, ']) expect(places).toContain(kind)
})

it('shows no command that can harm another cluster (if not: add --context=brain-and-muscle-default)', () => {
  expect(placesOf(canHarm)).toEqual([])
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
  expect(commandsIn(text).filter(canHarm)).toHaveLength(1)
})
