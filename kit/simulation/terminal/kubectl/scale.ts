/** `kubectl scale` and `kubectl autoscale` */
import { resources } from '#kit/api/resources.ts'
import { fail } from '../program.ts'
import { MERGE_PATCH } from './change.ts'
import { command, WRITE_FLAGS } from './kubectl.ts'
import { SELECT_FLAGS, select } from './select.ts'

export const scale = command({
  usage: 'TYPE NAME --replicas=COUNT',
  flags: `replicas= ${SELECT_FLAGS}`,
  async run(kubectl) {
    const replicas = kubectl.args.integer('replicas') ?? -1
    if (replicas < 0) fail('The --replicas=COUNT flag is required, and COUNT must be greater than or equal to 0')
    for (const target of await select(kubectl)) {
      await kubectl.request('PATCH', kubectl.pathOf(target, 'scale'), {
        body: { spec: { replicas } },
        contentType: MERGE_PATCH,
      })
      kubectl.report(target, 'scaled')
    }
  },
})

const CPU_PERCENT_WARNING =
  'Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format ' +
  "(e.g., '70%' for utilization or '500m' for milliCPU).\n"

export const autoscale = command({
  usage: 'TYPE NAME --max=COUNT',
  flags: `min= max= cpu= cpu-percent= name= ${WRITE_FLAGS}`,
  manager: 'kubectl-autoscale',
  async run(kubectl) {
    const { args } = kubectl
    args.required('max')
    if (args.has('cpu-percent')) kubectl.io.err(CPU_PERCENT_WARNING)
    const averageUtilization = args.has('cpu') ? percentOf(args.required('cpu')) : args.integer('cpu-percent')
    const metrics = averageUtilization && [
      { type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization', averageUtilization } } },
    ]
    for (const { object } of await select(kubectl)) {
      const scaleTargetRef = { apiVersion: object.apiVersion, kind: object.kind, name: object.metadata?.name }
      const spec = { scaleTargetRef, minReplicas: args.integer('min'), maxReplicas: args.integer('max'), metrics }
      await kubectl.create(
        resources.horizontalPodAutoscalers,
        { metadata: { name: args.get('name') ?? scaleTargetRef.name }, spec },
        'autoscaled',
      )
    }
  },
})

function percentOf(cpu: string): number {
  if (!/^\d+%$/.test(cpu)) fail(`in this terminal, --cpu needs a percentage such as 50%, not "${cpu}"`)
  return Number.parseInt(cpu, 10)
}
