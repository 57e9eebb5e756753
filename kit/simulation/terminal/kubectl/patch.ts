/** `kubectl patch` */
import { STRATEGIC_PATCH } from '#apiserver/given/patch/apply-patch.ts'
import { readPatch } from '../../read-manifest.ts'
import { fail, readInput } from '../program.ts'
import { MERGE_PATCH } from './change.ts'
import { command, WRITE_FLAGS } from './kubectl.ts'
import { select } from './select.ts'

const TYPES: Record<string, string> = {
  strategic: STRATEGIC_PATCH,
  merge: MERGE_PATCH,
  json: 'application/json-patch+json',
}

export const patch = command({
  usage: 'TYPE NAME -p PATCH',
  flags: `p|patch= patch-file= type= subresource= f|filename= ${WRITE_FLAGS}`,
  manager: 'kubectl-patch',
  check: (args) => args.get('dry-run') === 'client' && fail('error: here, kubectl patch has only --dry-run=server'),
  async run(kubectl) {
    const { args, io } = kubectl
    const contentType = TYPES[args.get('type') ?? 'strategic'] ?? fail('--type must be one of [json merge strategic]')
    const body = readPatch(
      args.has('patch-file') ? await readInput(io, args.get('patch-file')) : args.required('patch'),
    )
    for (const target of await select(kubectl)) {
      const object = await kubectl.request('PATCH', kubectl.pathOf(target, args.get('subresource')), {
        body,
        contentType,
      })
      kubectl.report(
        { ...target, object },
        JSON.stringify(object) === JSON.stringify(target.object) ? 'patched (no change)' : 'patched',
      )
    }
  },
})
