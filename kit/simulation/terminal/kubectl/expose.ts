/** `kubectl expose`: a Service for the pods of an object. */
import type { Deployment, Pod, Service } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { fail } from '../program.ts'
import { command, WRITE_FLAGS } from './kubectl.ts'
import { pairsOf } from './label.ts'
import { podSelectorOf, select } from './select.ts'

export const expose = command({
  usage: 'TYPE NAME [--port=PORT]',
  flags: `port= target-port= protocol= name= type= cluster-ip= l|labels= ${WRITE_FLAGS}`,
  manager: 'kubectl-expose',
  async run(kubectl) {
    const { args } = kubectl
    for (const { object } of await select(kubectl)) {
      const { kind, metadata } = object
      const selector = kind === 'Pod' ? metadata?.labels : pairsOf(podSelectorOf(object).split(','))
      if (!selector) fail('the pod has no labels and cannot be exposed')
      const containers = ((object as Deployment).spec?.template ?? (object as Pod)).spec?.containers ?? []
      const declared =
        (object as Service).spec?.ports ??
        containers.flatMap(({ ports = [] }) => ports.map(({ containerPort: port, protocol }) => ({ port, protocol })))
      const wanted = args.has('port') ? [{ port: args.integer('port'), protocol: undefined }] : declared
      if (wanted.length === 0) fail("couldn't find port via --port flag or introspection")
      const ports = wanted.map(({ port, protocol }, at) => ({
        port,
        name: wanted.length > 1 ? `port-${at + 1}` : undefined,
        protocol: args.get('protocol') ?? protocol ?? 'TCP',
        targetPort: numberOrText(args.get('target-port')) ?? port,
      }))
      const labels = args.has('labels') ? pairsOf(args.list('labels')) : metadata?.labels
      const spec = { selector, ports, type: args.get('type'), clusterIP: args.get('cluster-ip') }
      await kubectl.create(
        resources.services,
        { metadata: { name: args.get('name') ?? metadata?.name, labels }, spec },
        'exposed',
      )
    }
  },
})

/** For fields that take a number, or a name or a percentage. */
export function numberOrText(text: string | undefined): number | string | undefined {
  return /^\d+$/.test(text ?? '') ? Number(text) : text
}
