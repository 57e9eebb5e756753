/** What several scenes of the lessons have in common. */
import type { ServicePort } from '#kit/api/objects.ts'
import type { scenesIn } from '#simulation/judge/scenes.ts'
import type { Connection } from '../../../../../labs/06-kube-proxy/tests/small-world.ts'
import type { PacketWorld } from '../packet-world.ts'

export type DefineScene = ReturnType<typeof scenesIn<PacketWorld>>

export const SOURCE = 'Kubernetes documentation "Virtual IPs and Service Proxies"'
export const WEB = { destination: '10.96.0.10' }
export const A = '10.244.1.2'
export const B = '10.244.2.2'
export const C = '10.244.3.2'

/** Starts the proxy with the Service web, and sends so many packets to it. */
export function serve(world: PacketWorld, pods: readonly string[], packets: number): Promise<void> {
  world.addService('web', WEB.destination)
  world.setSlice('web-1', pods)
  world.start()
  return expectPods(world, WEB, atPort8080(pods), packets)
}

export function atPort8080(pods: readonly string[]): string[] {
  return pods.map((ip) => `${ip}:8080`)
}

/** The addresses of so many pods. */
export function podsOf(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `10.244.${at + 1}.2`)
}

export function replacePod(world: PacketWorld): void {
  world.judge.note(`the pod of web is replaced by one at ${B}`)
  world.setSlice('web-1', [B])
}

export function expectPods(
  world: PacketWorld,
  connection: Connection,
  wanted: readonly string[] | 'rejected' | 'untouched',
  packets: number,
  withinMs?: number,
): Promise<void> {
  return world.tryOut(connection, packets, world.leadsTo(connection, wanted), withinMs)
}

/** A port of a Service or of a slice. */
export function port(name: string, number: number, protocol = 'TCP'): ServicePort {
  return { name, protocol, port: number }
}
