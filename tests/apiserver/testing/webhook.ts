/** An admission webhook on this machine. */
import { once } from 'node:events'
import { createServer } from 'node:https'
import type { AddressInfo } from 'node:net'
import { createAuthority } from '#cluster/certificates/pki.ts'
import type { ApiObject } from '#kit/api/objects.ts'

/** The part `request` of an AdmissionReview. */
export interface Review {
  readonly uid: string
  readonly operation: string
  readonly name?: string
  readonly object: ApiObject | null
  readonly [field: string]: unknown
}

export interface TestWebhook {
  /** For a configuration. */
  readonly clientConfig: { readonly url: string; readonly caBundle: string }
  readonly port: number
  /** All reviews so far. */
  readonly reviews: readonly Review[]
  stop(): void
}

async function createCertificates() {
  const authority = await createAuthority('webhooks')
  const names = { commonName: 'webhook', dnsNames: ['hook.default.svc'], ips: ['127.0.0.1'] }
  return { authority, server: await authority.issue({ ...names, usages: ['server'] }) }
}
/** The same for all webhooks of a test file. */
let certificates: ReturnType<typeof createCertificates> | undefined

/**
 * @param answer returns the fields of the response, without the `uid`. A string is sent as it is. Undefined closes the connection
 */
export async function startWebhook(answer: (review: Review) => object | string | undefined): Promise<TestWebhook> {
  certificates ??= createCertificates()
  const { authority, server: serving } = await certificates
  const reviews: Review[] = []
  const server = createServer({ ...serving, keepAliveTimeout: 0 }, async (request, response) => {
    let body = ''
    for await (const chunk of request.setEncoding('utf8')) body += chunk
    const { request: review, ...kind } = JSON.parse(body) as { request: Review }
    reviews.push(review)
    const answered = answer(review)
    if (answered === undefined) return void response.destroy()
    const whole = { ...kind, response: { uid: review.uid, ...(answered as object) } }
    response.end(typeof answered === 'string' ? answered : JSON.stringify(whole))
  })
  server.listen(0, '127.0.0.1')
  await once(server, 'listening')
  const { port } = server.address() as AddressInfo
  return {
    clientConfig: { url: `https://127.0.0.1:${port}/`, caBundle: Buffer.from(authority.cert).toString('base64') },
    port,
    reviews,
    stop() {
      server.closeAllConnections()
      server.close()
    },
  }
}

/** The response with a JSON patch. */
export function patchWith(...operations: readonly object[]): object {
  return { allowed: true, patchType: 'JSONPatch', patch: Buffer.from(JSON.stringify(operations)).toString('base64') }
}
