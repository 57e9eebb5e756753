/** The commands that say where kubectl is: `api-resources`, `version`, `cluster-info`, and a part of `config`. */
import { serverVersion } from '#apiserver/given/documents/server-version.ts'
import { apiVersionOf, resources } from '#kit/api/resources.ts'
import { table } from '../columns.ts'
import { command, defaultNamespace, type Kubectl, NAMESPACE_VARIABLE } from './kubectl.ts'
import { isServed, servedResources } from './types.ts'

const CONTEXT = 'simulation'

export const apiResources = command({
  usage: '',
  flags: 'namespaced',
  async run({ args, io }) {
    const wanted = servedResources(io.cluster)
      .filter((resource) => isServed(io.cluster, resource))
      .filter(({ namespaced }) => (args.get('namespaced') ?? `${namespaced}`) === `${namespaced}`)
    const rows = wanted
      .sort((a, b) => a.group.localeCompare(b.group) || a.plural.localeCompare(b.plural))
      .map((each) => [each.plural, each.shortNames.join(','), apiVersionOf(each), each.namespaced, each.kind])
    io.out(table([['NAME', 'SHORTNAMES', 'APIVERSION', 'NAMESPACED', 'KIND'], ...rows]))
  },
})

export const setContext = command({
  usage: '--current --namespace=NAME',
  flags: 'current',
  async run({ args, io }) {
    io.variables.set(NAMESPACE_VARIABLE, args.required('namespace'))
    io.out(`Context "${CONTEXT}" modified.\n`)
  },
})

export const currentContext = command({
  usage: '',
  run: async ({ io }) => io.out(`${CONTEXT}\n`),
})

export const getContexts = command({
  usage: '',
  async run({ io }) {
    const header = ['CURRENT', 'NAME', 'CLUSTER', 'AUTHINFO', 'NAMESPACE']
    io.out(table([header, ['*', CONTEXT, CONTEXT, 'admin', defaultNamespace(io.variables)]]))
  },
})

export const version = command({
  usage: '',
  flags: 'client',
  async run(kubectl) {
    const { gitVersion } = serverVersion()
    kubectl.io.out(`Client Version: ${gitVersion} (this terminal's own kubectl, with a part of the commands)\n`)
    if (kubectl.args.has('client')) return
    await reachServer(kubectl)
    kubectl.io.out(`Server Version: ${gitVersion}\n`)
  },
})

export const clusterInfo = command({
  usage: '',
  async run(kubectl) {
    await reachServer(kubectl)
    kubectl.io.out('Kubernetes control plane is running in this simulation. It has no address outside of it.\n')
    kubectl.io.out('To see its components, type: npm run cluster -- status\n')
  },
})

/** Throws if the API server does not answer. */
async function reachServer(kubectl: Kubectl): Promise<void> {
  await kubectl.list(resources.nodes, undefined)
}
