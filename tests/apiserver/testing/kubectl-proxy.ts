/** Runs `kubectl proxy`, which adds the credentials to requests. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { dirname } from 'node:path'

export interface KubectlProxy {
  /** "http://127.0.0.1:40123" */
  readonly url: string
  stop(): Promise<void>
}

export async function startKubectlProxy(kubeconfig: string): Promise<KubectlProxy> {
  // Without HOME, kubectl writes its cache to the current directory.
  const env = { PATH: process.env.PATH, HOME: dirname(kubeconfig), KUBECONFIG: kubeconfig }
  const child = spawn('kubectl', ['proxy', '--port=0'], { env })
  let printed = ''
  for await (const text of child.stdout.setEncoding('utf8')) {
    printed += text
    const address = /serve on (\S+)/.exec(printed)?.[1]
    if (!address) continue
    return {
      url: `http://${address}`,
      async stop() {
        const closed = once(child, 'close')
        child.kill()
        await closed
      },
    }
  }
  throw new Error(`kubectl proxy exited: ${printed}`)
}
