/** The kit's own commands, as far as they make sense for a simulated cluster. */
import type { Node, Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { readWorkloads, withDefaultSpread } from '#scheduler/given/default-spread.ts'
import { withNamespacesOfCluster } from '#scheduler/given/namespace-selectors.ts'
import type { Args } from './args.ts'
import { table } from './columns.ts'
import { describeDecision } from './explain-decision.ts'
import { fail, type Io, type Program } from './program.ts'

export const CLUSTER_COMMANDS: Record<string, Program> = {
  'npm start --|npm start': {
    flags: 'mine= runtime= detach small',
    run(args, { cluster, out }) {
      out('The simulated cluster is running already.\n')
      if (args.has('small') && !cluster.isSmall) out('--small has no effect here: this cluster is the normal one.\n')
      if (args.has('mine')) out('--mine has no effect here: the page chooses between the solutions and your code.\n')
    },
  },
  'npm run cluster -- status': {
    usage: '',
    flags: '',
    run(_args, { cluster, out }) {
      const rows = cluster.components.map(({ name, state, restarts }) => [name, state, String(restarts)])
      out(table([['COMPONENT', 'STATE', 'RESTARTS'], ...rows]))
    },
  },
  'npm run cluster -- logs': {
    usage: 'COMPONENT',
    flags: '',
    run(args, io) {
      for (const line of io.cluster.logOf(componentOf(args, io))) io.out(`${line}\n`)
    },
  },
  'npm run cluster -- kill': {
    usage: 'COMPONENT',
    flags: '',
    async run(args, io) {
      const component = componentOf(args, io)
      if (io.cluster.components.some(({ name, state }) => name === component && state === 'down'))
        fail(`${component} is not running at the moment.`)
      await io.cluster.play({ type: 'crash', component })
      io.out(`Killed ${component}. It restarts now.\n`)
    },
  },
  'npm run cluster -- explain': {
    usage: 'POD',
    flags: 'n|namespace=',
    async run(args, { cluster: { client, isSmall, spreadsByDefault }, out }) {
      if (isSmall) fail('The small scheduler cannot explain its choice. "explain" needs the normal cluster.')
      const name = args.words[0]?.replace(/^(pods?|po)\//, '') ?? fail('Name a pod, such as pod/web-1.')
      const pod = await client.get<Pod>(resources.pods, { namespace: args.get('namespace') ?? 'default', name })
      const nodes = await client.list<Node>(resources.nodes)
      const pods = await client.list<Pod>(resources.pods, {
        fieldSelector: 'status.phase!=Succeeded,status.phase!=Failed',
      })
      const scheduler = pod.spec?.schedulerName
      if (scheduler !== 'default-scheduler')
        fail(`Pod ${name} is not for this scheduler: no profile has the name ${scheduler}.`)
      const workloads = await readWorkloads(client, pod.metadata.namespace ?? 'default')
      const scored = spreadsByDefault ? withDefaultSpread(pod, nodes.items, workloads) : pod
      const [resolved, ...others] = await withNamespacesOfCluster(client, [scored, ...pods.items])
      out(`${describeDecision(resolved!, nodes.items, others)}\n`)
    },
  },
  nproc: {
    usage: '',
    flags: '',
    run: (_args, { cluster, out }) => out(`${cluster.list<Node>(resources.nodes)[0]?.status?.capacity?.cpu ?? 1}\n`),
  },
}

function componentOf({ words: [name = ''] }: Args, { cluster }: Io): string {
  const names = cluster.components.map((component) => component.name)
  return names.includes(name) ? name : fail(`There is no component "${name}". There are: ${names.join(', ')}.`)
}
