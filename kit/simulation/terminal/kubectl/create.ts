/** `kubectl create -f` */
import { fail } from '../program.ts'
import { CREATE_KINDS } from './create-kinds.ts'
import { command, WRITE_FLAGS } from './kubectl.ts'
import { readManifests } from './select.ts'

const KINDS = Object.keys(CREATE_KINDS).map((spellings) => spellings.split('|')[0])

export const create = command({
  usage: `-f FILE, or kubectl create KIND NAME\nThe kinds, each with a --help of its own: ${KINDS.join(', ')}`,
  flags: `f|filename= validate ${WRITE_FLAGS}`,
  manager: 'kubectl-create',
  check: ({ words: [kind] }) =>
    kind && fail(`"kubectl create ${kind}" needs the real kubectl. Here, use kubectl create -f with a manifest.`),
  async run(kubectl) {
    for (const { resource, object } of await readManifests(kubectl))
      await kubectl.attempt(() => kubectl.create(resource, object))
  },
})
