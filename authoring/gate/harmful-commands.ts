/** Tells which kubectl commands in a text could harm a cluster at work, or would hide the Events that they ask for. */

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
export const HARMS = /(xargs .*)?kubectl(?: -\S+(?: \S+)??)* (delete|drain|cordon|uncordon|taint)(?![\w,.-])(.*)/
/** What follows these is a remark, another command, or the end of a code span or a string. */
const END_OF_COMMAND = /`|'(?=[,\])]|$)| {2,}| #|;|&&|\||─/

export function commandLinesIn(text: string): string[] {
  const withWholeSpans = text.replace(/`kubectl[^`]*`/g, (span) => span.replace(/\n\s*/g, ' '))
  const withoutInnerCommands = withWholeSpans.replace(/\$\([^()]*\)/g, (inner) =>
    HARMS.test(inner) ? inner : '$INNER',
  )
  return withoutInnerCommands.split('\n').flatMap((line) => line.split(END_OF_COMMAND))
}

export function canHarm(command: string): boolean {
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
export function lacksEvents(command: string): boolean {
  return /kubectl describe (pods|replicasets?)( -|\s*$|")/.test(command) && !command.includes('--show-events')
}
