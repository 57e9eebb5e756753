/** Encryption at rest with a KMS plugin. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { readEncryptionConfiguration } from '#apiserver/given/extensions/encryption/configuration.ts'
import { createEncryption } from '#apiserver/given/extensions/encryption/extension.ts'
import {
  connectKmsPlugin,
  type KmsPlugin,
  type KmsStatus,
  type Sealed,
} from '#apiserver/given/extensions/encryption/kms-plugin.ts'
import { KmsProvider } from '#apiserver/given/extensions/encryption/kms-provider.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'
import { startKmsPlugin } from './testing/kms-plugin.ts'

const SECRET = '/registry/secrets/default/password'
const TEXT = '{"kind":"Secret","data":{"password":"c2VzYW1l"}}'
const OK: KmsStatus = { version: 'v2', healthz: 'ok', keyId: 'key-1' }

/** A plugin that reverses the bytes, and notes its calls. */
class ReversingPlugin implements KmsPlugin {
  answer: KmsStatus | Error = OK
  readonly calls: string[] = []

  async status() {
    return this.#working(this.answer)
  }
  async encrypt(plaintext: Buffer) {
    this.calls.push('encrypt')
    const { keyId } = this.#working(this.answer)
    return { ciphertext: Buffer.from(plaintext).reverse(), keyId, annotations: { 'a.example.com': Buffer.from(keyId) } }
  }
  async decrypt({ ciphertext, keyId, annotations }: Sealed) {
    this.calls.push('decrypt')
    this.#working(this.answer)
    expect(annotations).toEqual({ 'a.example.com': Buffer.from(keyId) })
    return Buffer.from(ciphertext).reverse()
  }
  close() {}

  #working<Answer>(answer: Answer | Error): Answer {
    if (answer instanceof Error) throw answer
    return answer
  }
}

/** As an API server has it that has just started. */
async function startWith(plugin: KmsPlugin, clock = new VirtualClock()) {
  const provider = new KmsProvider({ name: 'my-kms', plugin, clock, log: silentLog })
  await provider.start()
  onTestFinished(() => provider.stop())
  const options = { name: 'my-kms', endpoint: 'unix:///kms.sock', timeoutMs: 3_000 }
  const providers = [{ type: 'kms', keys: [], plugin: options }]
  const encryption = createEncryption(
    [{ resources: ['secrets'], providers }],
    kindRows,
    new Map([['my-kms', provider]]),
  )
  const write = () => Buffer.from(encryption.toStorage(SECRET, TEXT))
  const read = async (value: Buffer, key = SECRET) => {
    await encryption.prepare!([{ key, value }])
    return encryption.fromStorage(key, value)
  }
  return { provider, clock, write, read, isStale: (value: Buffer) => encryption.isStale(SECRET, value) }
}

describe('a KMS plugin', () => {
  it('encrypts one seed for all values, and decrypts it once for another API server', async () => {
    const plugin = new ReversingPlugin()
    const one = await startWith(plugin)
    const values = [one.write(), one.write()]
    expect(values[0]!.toString('latin1')).toMatch(/^k8s:enc:kms:v2:my-kms:/)
    expect(values[0]!.includes('c2VzYW1l')).toBe(false)
    expect(values[0]).not.toEqual(values[1])
    expect(await one.read(values[0]!)).toBe(TEXT)
    expect(plugin.calls.splice(0)).toEqual(['encrypt'])

    const other = await startWith(plugin)
    for (const value of values) expect(await other.read(value)).toBe(TEXT)
    expect(plugin.calls).toEqual(['encrypt', 'decrypt'])
    expect(other.isStale(values[0]!)).toBe(false)
    await expect(other.read(values[0]!, `${SECRET}2`)).rejects.toThrow('unable to transform key')
    await expect(other.read(values[0]!.subarray(0, 100))).rejects.toThrow('unable to transform key')
  })

  it('has a new key within a minute, and old values are to be written again', async () => {
    const plugin = new ReversingPlugin()
    const { clock, write, read, isStale } = await startWith(plugin)
    const old = write()
    plugin.answer = { ...OK, keyId: 'key-2' }
    await clock.advanceAsync(60_000)
    expect([isStale(old), isStale(write())]).toEqual([true, false])
    expect(await read(old)).toBe(TEXT)
  })

  it('can be away for three minutes before writes are refused, and reads go on', async () => {
    const plugin = new ReversingPlugin()
    const { provider, clock, write, read } = await startWith(plugin)
    const value = write()
    plugin.answer = new Error('no plugin')
    await clock.advanceAsync(180_000)
    expect(await provider.problem()).toBe('no plugin')
    write()
    await clock.advanceAsync(1_000)
    // sha256 of "key-1"
    expect(write).toThrow(
      /^encryptedDEKSource with keyID hash "sha256:[0-9a-f]{64}" expired at 2026-01-01T00:03:00Z \(/,
    )
    expect(await read(value)).toBe(TEXT)
    plugin.answer = OK
    await clock.advanceAsync(10_000)
    write()
    expect(plugin.calls).toEqual(['encrypt'])
  })

  it.each([
    [new Error('no plugin'), 'no plugin'],
    [{ ...OK, healthz: 'sealed' }, 'got unexpected healthz status: sealed'],
    [{ ...OK, version: 'v1beta1' }, 'expected KMSv2 API version v2, got v1beta1'],
    [{ ...OK, keyId: '' }, 'keyID is empty'],
  ])('that is not well does not keep the API server from starting: %s', async (answer, problem) => {
    const plugin = new ReversingPlugin()
    plugin.answer = answer
    const { provider, clock, write } = await startWith(plugin)
    expect(await provider.problem()).toBe(problem)
    expect(write).toThrow('got unexpected nil transformer')
    plugin.answer = OK
    await clock.advanceAsync(10_000)
    write()
  })

  it('decrypts what kube-apiserver 1.32 has written with it', async () => {
    const directory = await mkdtemp(join(tmpdir(), 'kms-'))
    const socket = join(directory, 'kms.sock')
    const starting = startWith(connectKmsPlugin({ name: 'my-kms', endpoint: `unix://${socket}`, timeoutMs: 600_000 }))
    // The API server is first, and waits.
    const { stop } = await startKmsPlugin(socket)
    onTestFinished(async () => {
      stop()
      await rm(directory, { recursive: true })
    })
    const { read } = await starting
    const value = Buffer.from(
      'azhzOmVuYzprbXM6djI6bXkta21zOgqnAkQleP66Rq8EUV8xfF7C7AlM/n8UJsNSu1pd9MAov7MO7dMfd38M9cDMswbqmyo8Uvgjx31lLOVLCwBEWmirLmeKCnhK4M8qNz4WP6xmxkRQJhG4n1/mfkmChd4L1dqlSWji0PxUKTbh7ug9cDohfifQgQ1YCAgYvHAgMBXaPSB7RMpPFnOo6g17EwhVoqFzSOKzMLVW+MGANj1cixKUWBKxTyOe63K6wIOLx65SQ6RxWay+qBA5rinYqFpL9I6ljSDy6A5KamMBXtS61qBqIV4n2I5+q5g+F9+Jk8h09jVlsa+1ojnUJjubwpta/XL16/9eJnAGpT+RF7AmYjomEXWyQnyGuhDTbNgXbs067557dNWcqOhONvQz6JWvYjieGd0Ylc9uVE8SBWtleS0xGjAiyAMpxvKrEOuN+nkaXkztq2dH90A8b890T06vMOE4uMWTULhGNI2RtslGuT1Rn84iIwoedmVyc2lvbi5lbmNyeXB0aW9uLmV4YW1wbGUuY29tEgExKAE=',
      'base64',
    )
    expect(await read(value)).toMatch(/^k8s\0.*password.*sesame/s)
  })
})

describe('the provider kms of an EncryptionConfiguration', () => {
  const read = (...plugins: readonly string[]) =>
    readEncryptionConfiguration(`
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: [${plugins.map((plugin) => `{ kms: { ${plugin} } }`)}]`)
  const good = 'apiVersion: v2, name: a, endpoint: "unix:///a.sock"'

  it('has a name, a socket and a time limit', () => {
    const plugin = { name: 'a', endpoint: 'unix:///a.sock', timeoutMs: 3_000 }
    expect(read(good)[0]!.providers).toEqual([{ type: 'kms', keys: [], plugin }])
    expect(read(`${good}, timeout: 1m30s`)[0]!.providers[0]!.plugin).toEqual({ ...plugin, timeoutMs: 90_000 })
  })

  it.each([
    [
      ['name: a, endpoint: "unix:///a.sock"'],
      'KMSv1 is deprecated and will only receive security updates going forward.',
    ],
    [[''], 'resources[0].providers[0].kms.name: Required value: name is a mandatory field for a provider'],
    [['name: a'], 'kms.endpoint: Invalid value: "": endpoint is a mandatory field for a kms'],
    [['name: a, endpoint: "http://x"'], 'unsupported scheme "http" for KMS provider, only unix is supported'],
    [[`${good}, timeout: 0s`], 'kms.timeout: Invalid value: "0s": timeout should be a positive value'],
    [[`${good}, cachesize: 5`], 'kms.cachesize: Invalid value: 5: cachesize is not supported in v2'],
    [[good, good], 'duplicate KMS provider name a, names must be unique'],
  ])('with %j is refused', (plugins, message) => {
    expect(() => read(...plugins)).toThrow(message)
  })
})
