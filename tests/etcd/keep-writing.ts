/** A client that writes one key after the other, through any member that answers, while a test disturbs the members. */
import { createEtcdClient } from '#kit/etcd-api/client.ts'
import { until } from '#testing/eventually.ts'

export interface Writer {
  /** Resolves after so many more writes were acknowledged. */
  progress(count: number): Promise<void>
  /** Resolves with the keys whose writes were acknowledged. */
  stop(): Promise<string[]>
}

export function keepWriting(endpoints: () => readonly string[], prefix: string): Writer {
  const acknowledged: string[] = []
  let isStopped = false
  const writing = (async () => {
    for (let count = 0; !isStopped; count++) {
      const key = `${prefix}${String(count).padStart(5, '0')}`
      const client = createEtcdClient({ endpoints: endpoints(), timeoutMs: 3000 })
      // A write whose fate is unknown is not tried again: it must not be counted, whether it happened or not.
      await client.put({ key, value: 'x' }).then(
        () => acknowledged.push(key),
        () => new Promise((resolve) => setTimeout(resolve, 50)),
      )
      client.close()
    }
  })()
  return {
    progress(count) {
      const target = acknowledged.length + count
      return until(() => acknowledged.length >= target, `${count} more writes were acknowledged`)
    },
    async stop() {
      isStopped = true
      await writing
      return acknowledged
    },
  }
}
