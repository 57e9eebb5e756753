/**
 * A KMS plugin for tests, on a Unix socket. It speaks gRPC with @grpc/grpc-js, which our API server does not use.
 *
 * Its keys are derived from their names, so another plugin with the same names can decrypt its data.
 */

import { createCipheriv, createDecipheriv, createHash } from 'node:crypto'
import { Server, ServerCredentials, type sendUnaryData, status } from '@grpc/grpc-js'
import protobuf from 'protobufjs'
import { KMS_PROTO, type Sealed } from '#apiserver/given/extensions/encryption/kms-plugin.ts'

export interface TestKmsPlugin {
  /** "unix:///tmp/…/kms.sock" */
  readonly endpoint: string
  /** The id of the current key. */
  keyId: string
  /** "ok", or an error for Status calls. */
  healthz: string
  /** The names of all called methods. */
  readonly calls: string[]
  stop(): void
}

const NONCE = Buffer.alloc(12)
const ANNOTATIONS = { 'version.encryption.example.com': Buffer.from('1') }

export async function startKmsPlugin(socket: string): Promise<TestKmsPlugin> {
  const plugin = { endpoint: `unix://${socket}`, keyId: 'key-1', healthz: 'ok', calls: [] as string[] }
  const handlers = {
    Status: () => ({ version: 'v2', healthz: plugin.healthz, keyId: plugin.keyId }),
    Encrypt({ plaintext }: { plaintext: Buffer }) {
      const cipher = createCipheriv('aes-256-gcm', secretOf(plugin.keyId), NONCE)
      const ciphertext = Buffer.concat([cipher.update(plaintext), cipher.final(), cipher.getAuthTag()])
      return { ciphertext, keyId: plugin.keyId, annotations: ANNOTATIONS }
    },
    Decrypt({ ciphertext, keyId, annotations }: Sealed) {
      if (!annotations['version.encryption.example.com']?.equals(Buffer.from('1'))) throw new Error('no annotations')
      const decipher = createDecipheriv('aes-256-gcm', secretOf(keyId), NONCE).setAuthTag(ciphertext.subarray(-16))
      return { plaintext: Buffer.concat([decipher.update(ciphertext.subarray(0, -16)), decipher.final()]) }
    },
  }
  const server = new Server()
  const service = protobuf.parse(KMS_PROTO).root.lookupService('v2.KeyManagementService')
  for (const [name, handler] of Object.entries(handlers)) {
    const method = service.methods[name]!
    method.resolve()
    const { resolvedRequestType: request, resolvedResponseType: response } = method
    const answer = (call: { request: object }, send: sendUnaryData<object>) => {
      plugin.calls.push(name)
      try {
        send(null, handler(call.request as never))
      } catch (error) {
        send({ code: status.INTERNAL, details: String(error) })
      }
    }
    const serialize = (message: object) => Buffer.from(response!.encode(message).finish())
    const deserialize = (bytes: Buffer) => request!.toObject(request!.decode(bytes), { defaults: true })
    server.register(`/v2.KeyManagementService/${name}`, answer, serialize, deserialize, 'unary')
  }
  await new Promise<void>((resolve, reject) => {
    const listening = (error: Error | null) => (error ? reject(error) : resolve())
    server.bindAsync(plugin.endpoint, ServerCredentials.createInsecure(), listening)
  })
  return Object.assign(plugin, { stop: () => server.forceShutdown() })
}

function secretOf(keyId: string): Buffer {
  return createHash('sha256').update(keyId).digest()
}
