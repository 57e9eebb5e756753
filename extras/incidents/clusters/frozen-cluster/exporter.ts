/**
 * A program that abuses ConfigMaps as a store for backups. It writes one every INTERVAL_SECONDS, and keeps the newest
 * KEEP of them.
 */
import { resources } from '#kit/api/resources.ts'
import { app, repeat } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'

export const SNAPSHOT_BYTES = 60_000

export function isSnapshot(name: string): boolean {
  return /^snapshot-\d{14}$/.test(name)
}

export function snapshot(namespace: string, atMs: number): object {
  const name = `snapshot-${new Date(atMs).toISOString().replace(/\D/g, '').slice(0, 14)}`
  return {
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name, namespace, labels: { kind: 'snapshot' } },
    binaryData: { 'prices.gz': 'H4sI'.repeat(SNAPSHOT_BYTES / 4) },
  }
}

export const exporter: PretendImage = app({
  serve(container, ordinary) {
    const { env, clock, pod, log } = container
    const seconds = Math.max(1, Number(env.INTERVAL_SECONDS) || 60)
    const keep = Number(env.KEEP) || 0
    const namespace = pod.metadata.namespace!
    const client = container.client()
    const kept = keep > 0 ? `the last ${keep}` : 'all'
    log(`writing a snapshot every ${seconds}s (INTERVAL_SECONDS), keeping ${kept} (KEEP)`)
    repeat(container, seconds * 1000, async () => {
      await client.create(resources.configMaps, snapshot(namespace, clock.now()))
      if (keep <= 0) return
      const { items } = await client.list(resources.configMaps, { namespace, labelSelector: 'kind=snapshot' })
      for (const { metadata } of items.slice(0, -keep))
        await client.delete(resources.configMaps, { namespace, name: metadata.name })
    })
    return ordinary
  },
})
