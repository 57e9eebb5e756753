/**
 * Finds the commands of a page that would reach the wrong cluster, or would fail in the learner's own. A learner's
 * `~/.kube/config` may name a cluster at work, and the cluster `default` runs all that they have built, with Docker.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import MarkdownIt from 'markdown-it'
import { DEMO_IMAGE, PAUSE_IMAGE } from '#cluster/images/recipes.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { SHOP_RELEASES, shopImage } from '../../kit/examples/shop/releases.ts'

/** What a step's guide may do, although the others may not. */
export interface StepRights {
  /** Only for the page with its lab's first start: the numbers of the labs that must run after it. */
  readonly startsWithLabs?: readonly number[] | undefined
  /** An image that does not exist, if that is the point. */
  readonly missingImage?: string | undefined
  /** The step's code runs only with a flag of its own, so its guide starts the cluster again. */
  readonly hasOwnStart?: boolean
}

interface Shown {
  readonly text: string
  readonly isBlock: boolean
  /** The paragraph of a code span, or the one above a block. */
  readonly prose: string
}

const SHELL = /^(sh|bash|zsh|shell)?$/
/** With these words, a page says that a command is meant for a foreign cluster. */
const FOR_OTHER_CLUSTER = /\boutside\s+the\s+kit\b/i
const NAMES_CLUSTER = /^export KUBECONFIG=\.cluster\/[\w-]+\/kubeconfig$/
const WRITING_VERBS = [
  'annotate|apply|attach|autoscale|certificate|cordon|cp|create|debug|delete|drain|edit|exec|expose|label|patch',
  'replace|rollout (?:pause|restart|resume|undo)|run|scale|set [a-z]+|taint|uncordon',
].join('|')
const WRITE = new RegExp(`\\bkubectl(?: -\\S+(?: \\S+)??)* (${WRITING_VERBS})(?![\\w-])(.*)`)
const DRY_RUN = / --dry-run=(client|server)\b/
/** The other verbs take a kind and a name. */
const TAKES_ONLY_NAME = /^(attach|cordon|debug|drain|exec|run|uncordon)$/
const KIT_COMMAND = /\bnpm (?:run )?(?:--silent |-s )?(start|cluster -- \w+)\b(.*)/
const STARTS = /^(start|cluster -- up)$/
const STOPS = /^cluster -- (down|restore)$/
const CLUSTER_IN_ARGUMENT = /(?:\.cluster\/|--context[= ](?:brain-and-muscle-)?|\bbm-)(\w+)/g
const IMAGE = /(?:--image[= ]|"image": ?|\bimage: )["']?([\w./:@$-]+)/g
const KIT_IMAGES = [DEMO_IMAGE, PAUSE_IMAGE, ...SHOP_RELEASES.map(({ version }) => shopImage(version))]

/** For each page of the labs and of the manual. */
export function wrongClusterProblems(markdown: string): string[] {
  const shown = shownIn(markdown).filter(({ prose }) => !FOR_OTHER_CLUSTER.test(prose))
  return shown.flatMap(({ text, isBlock }) => (isBlock ? blockProblems(text) : sentenceProblems(text)))
}

/** For the guide of a step, in addition. */
export function stepProblems(markdown: string, rights: StepRights = {}): string[] {
  const { missingImage } = rights
  const shown = shownIn(markdown)
  const blocks = shown.filter(({ isBlock }) => isBlock).map(({ text }) => text)
  const foreignImages = blocks.flatMap(imagesOf).filter((image) => ![...KIT_IMAGES, missingImage].includes(image))
  const simulated = blocks.flatMap(commandsOf).filter((command) => /--runtime[= ]fake/.test(command))
  return [
    ...startProblems(shown, rights),
    ...foreignImages.map((image) => `${image}: real containers lack this image, so use ${DEMO_IMAGE}`),
    ...simulated.map((command) => `${command}: use real containers, and offer --runtime fake in the text`),
  ]
}

function shownIn(markdown: string): Shown[] {
  const shown: Shown[] = []
  let prose = ''
  for (const { type, info, content, children } of new MarkdownIt().parse(markdown, {})) {
    if (type === 'inline') prose = content
    const isCode = type === 'fence' || type === 'code_block'
    if (isCode && SHELL.test(info.split(' ')[0]!)) shown.push({ text: content, isBlock: true, prose })
    for (const span of children ?? []) {
      if (span.type === 'code_inline') shown.push({ text: span.content, isBlock: false, prose })
    }
  }
  return shown
}

/** Also the commands in pipes and lists. One in `$(…)` comes before the command around it. */
function commandsOf(text: string): string[] {
  return text
    .replace(/\\\n/g, ' ')
    .split(/\n|;|&&|\|/)
    .flatMap((part) => [...(part.match(/(?<=\$\()[^()]*/g) ?? []), part.replace(/\$\([^()]*\)?/g, '$INNER')])
    .map((command) => command.trim().replace(/\s+/g, ' '))
}

function writes(command: string): boolean {
  return WRITE.test(command) && !DRY_RUN.test(command)
}

/** The cluster that `npm start` or `npm run cluster` manages. Undefined for other commands. */
function managedCluster(command: string): string | undefined {
  const flags = KIT_COMMAND.exec(command)?.[2]
  if (flags === undefined) return undefined
  const isAllSmall = / --small([= ]all)?( -|$)/.test(flags)
  return / --name[= ](\S+)/.exec(flags)?.[1] ?? (isAllSmall ? 'small' : 'default')
}

function clustersOf(command: string): string[] {
  const inArguments = [...command.matchAll(CLUSTER_IN_ARGUMENT)].map(([, name]) => name!)
  return [managedCluster(command) ?? [], inArguments].flat()
}

function blockProblems(block: string): string[] {
  const commands = commandsOf(block)
  const first = commands.findIndex((command) => /\bkubectl /.test(command))
  const clusters = [...new Set(commands.flatMap(clustersOf))]
  if (first === -1 || (clusters.length === 0 && !commands.some(writes))) return []

  if (!commands.slice(0, first).some((command) => NAMES_CLUSTER.test(command))) {
    return [`${commands[first]}: put "export KUBECONFIG=.cluster/NAME/kubeconfig" before it, in the same block`]
  }
  const leadsAway = commands.find((command) => /KUBECONFIG|--kubeconfig/.test(command) && !NAMES_CLUSTER.test(command))
  if (leadsAway) return [`${leadsAway}: only the block's export may choose the kubeconfig`]
  return clusters.length > 1 ? [`${commands[first]}: its block mixes the clusters ${clusters.join(' and ')}`] : []
}

function sentenceProblems(span: string): string[] {
  // An ellipsis, or a placeholder for the pod that one looks into, makes it a pattern.
  if (/…|exec .*\bPOD\b/.test(span)) return []
  const typed = commandsOf(span).filter((command) => writes(command) && namesObjects(command))
  return typed.map((command) => `${command}: move it from its sentence into a block that names its cluster`)
}

/** Otherwise, the text only mentions the command, as in `kubectl delete pod --force`. */
function namesObjects(command: string): boolean {
  const [, verb = '', rest = ''] = WRITE.exec(command)!
  const words = rest.split(' ').filter((word) => /^[^-]/.test(word))
  if (/ (-[fkl]|--filename|--selector)[= ]| --all\b/.test(rest)) return true
  return words.length >= (TAKES_ONLY_NAME.test(verb) ? 1 : 2) || words.some((word) => word.includes('/'))
}

function startProblems(shown: readonly Shown[], { startsWithLabs, hasOwnStart }: StepRights): string[] {
  const commands = shown.flatMap(({ text }) => commandsOf(text))
  const does = (verbs: RegExp, command: string) => verbs.test(KIT_COMMAND.exec(command)?.[1] ?? '')
  const forbidden = commands
    .filter((command) => does(STARTS, command) || does(STOPS, command))
    .filter((command) => !['book', 'small'].includes(managedCluster(command)!))
  const problems: string[] = []

  const [firstStart = ''] = forbidden
  if (hasOwnStart && does(STARTS, firstStart)) forbidden.shift()
  if (startsWithLabs && does(STARTS, firstStart) && managedCluster(firstStart) === 'default') {
    forbidden.shift()
    // The text beside the command may name the earlier labs, as in `--mine 3,4`.
    const choices = [firstStart, ...commands.filter((command) => command.startsWith('--mine '))]
    const lists = choices.map((choice) => /--mine[= ](\S+)/.exec(choice)?.[1] ?? '')
    const keepsLabs = (list: string) => list === 'all' || startsWithLabs.every((lab) => list.includes(String(lab)))
    if (!lists.some(keepsLabs)) problems.push(`${firstStart}: keep the earlier labs running, as with --mine all`)
  }
  return [
    ...problems,
    ...forbidden.map((command) => `${command}: use the running cluster, or start "book" or "small" beside it`),
  ]
}

/** Also those in the manifests that the block reads from the kit. */
function imagesOf(block: string): string[] {
  const files = [...block.matchAll(/(?:-f|--filename)[= ](\S+\/\S+\.(?:ya?ml|json))/g)].map(([, file]) =>
    join(repositoryRoot, file!),
  )
  const texts = [block, ...files.filter(existsSync).map((file) => readFileSync(file, 'utf8'))]
  const updates = commandsOf(block).filter((command) => command.includes(' set image '))
  return [
    ...texts.flatMap((text) => [...text.matchAll(IMAGE)].map(([, image]) => image!)),
    ...updates.flatMap((command) => command.match(/(?<= '?[\w*][\w-]*'?=)[^\s']+/g) ?? []),
  ]
}
