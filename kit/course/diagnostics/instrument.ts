/**
 * Adds calls of the probe (`probe.ts`) to a learner's file, so that a run can tell at which line the code waits, loops,
 * or changes an object that is only lent. The code does the same as before, and all lines stay where they are.
 * Lent objects are known by the names that the lessons give: those of a `cache`, and the `old` of `edit(old)`.
 *
 *     await pass()           await $probe.waits(12, pass())
 *     pod.spec.nodeName = x  $probe.changes(13, pod.spec).nodeName = x
 */
import { isLoop, type Node, withInsertions, wrapLoop } from '#loading/syntax-tree.ts'

const CHANGING_METHOD = /^(push|pop|shift|unshift|splice|sort|reverse|fill)$/

/** A text with a syntax error stays as it is. */
export function instrument(text: string): string {
  return withInsertions(text, (visit, wrap) => {
    const { node } = visit
    const { line } = node.loc.start
    const probe = (part: Node, method: string) => wrap(part, `$probe.${method}(${line}, (`, '))')
    if (isLoop(node)) wrapLoop(visit, wrap, `$probe.loops(${line})`)
    if (node.type === 'ForOfStatement' && node.await) probe(node.right!, 'iterates')
    if (node.type === 'AwaitExpression') probe(node.argument!, 'waits')
    if (nameOf(node.callee) === 'cache') probe(node, 'watchCache')
    if (node.callee?.name === 'edit' && node.arguments?.[0]?.name === 'old') {
      wrap(node, '$probe.watchEdit(old, () => ', ')')
    }
    const changed = changedObject(node)
    if (changed && changed.type !== 'Super' && changed.type !== 'SpreadElement') probe(changed, 'changes')
  })
}

/** The expression for the object that this node changes, if it changes one. */
function changedObject({ type, operator, left, argument, callee, arguments: inputs }: Node): Node | undefined {
  if (type === 'AssignmentExpression') return left!.object
  if (type === 'UpdateExpression' || operator === 'delete') return ownerOf(argument!)
  if (!type.endsWith('CallExpression')) return undefined
  if (callee!.object?.name === 'Object' && nameOf(callee) === 'assign') return inputs![0]
  return CHANGING_METHOD.test(nameOf(callee)) ? ownerOf(callee!) : undefined
}

/** The `a.b` of `a.b.c`. In `a?.b.c`, it cannot be wrapped: the `?.` would no longer skip `.c`. */
function ownerOf(member: Node): Node | undefined {
  return member.type === 'MemberExpression' || member.optional ? member.object : undefined
}

/** "cache", for `cache` and for `loop.cache`. */
function nameOf(callee: Node | undefined): string {
  return callee?.name ?? callee?.property?.name ?? ''
}
