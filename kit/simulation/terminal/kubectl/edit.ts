/** `kubectl edit`. The terminal's owner shows the editor. After an error, it opens again with the message on top. */
import { readManifest } from '../../read-manifest.ts'
import { fail } from '../program.ts'
import { sendDifference } from './change.ts'
import { command, type Kubectl } from './kubectl.ts'
import { toYaml, withoutManagedFields } from './output.ts'
import { select } from './select.ts'
import { nameOf, type Target } from './types.ts'

export const edit = command({
  usage: 'TYPE NAME',
  flags: 'field-manager=',
  manager: 'kubectl-edit',
  async run(kubectl) {
    for (const target of await select(kubectl, kubectl.args.words, true)) await editOne(kubectl, target)
  },
})

async function editOne(kubectl: Kubectl, { resource, object: whole }: Target): Promise<void> {
  const { edit: openEditor = fail('this terminal cannot open an editor. Use kubectl apply -f.'), err } = kubectl.io
  const object = withoutManagedFields(whole)
  let text = toYaml(object)
  let refusal: Error | undefined
  for (;;) {
    const remark = refusal ? `${refusal.message.replace(/^/gm, '# ')}\n#\n` : ''
    const edited = (await openEditor(remark + text, nameOf({ resource, object })))?.replace(/^(#.*\n)+/, '')
    if (!edited?.trim() || edited === text) break
    text = edited
    try {
      const [wanted] = readManifest(text, 'the edited text')
      if (wanted?.kind !== object.kind || wanted?.metadata?.name !== object.metadata?.name)
        fail('the kind and the name cannot be changed')
      const changed = await sendDifference(kubectl, { resource, object }, object, wanted!)
      if (changed) return kubectl.report({ resource, object: changed }, 'edited')
      refusal = undefined
      break
    } catch (error) {
      refusal = error as Error
    }
  }
  if (refusal) throw refusal
  err('Edit cancelled, no changes made.\n')
}
