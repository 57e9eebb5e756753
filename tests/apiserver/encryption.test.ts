import { describe, expect, it } from 'vitest'
import {
  type EncryptionRule,
  readEncryptionConfiguration,
} from '#apiserver/given/extensions/encryption/configuration.ts'
import { createEncryption } from '#apiserver/given/extensions/encryption/extension.ts'
import { PLAIN_TEXT } from '#apiserver/given/storage/value-transformer.ts'
import { kindRows } from '#tests/apiserver/testing/all-kinds.ts'

const SECRET = '/registry/secrets/default/password'
const TEXT = '{"kind":"Secret","data":{"password":"c2VzYW1l"}}'

const provider = (type: string, ...names: readonly string[]) => ({
  type,
  keys: names.map((name) => ({ name, secret: Buffer.alloc(32, name) })),
})
const IDENTITY = { type: 'identity', keys: [] }
const encryption = (...providers: EncryptionRule['providers']) =>
  createEncryption([{ resources: ['secrets'], providers }], kindRows)
const written = (type: string, name: string) =>
  Buffer.from(encryption(provider(type, name)).toStorage(SECRET, TEXT) as Buffer)

describe('Encryption at rest', () => {
  it.each(['aescbc', 'aesgcm', 'secretbox'])(
    'names the cipher and the key in front of a value that %s has encrypted',
    (type) => {
      const value = written(type, 'key1')
      expect(value.toString('latin1')).toMatch(new RegExp(`^k8s:enc:${type}:v1:key1:`))
      expect(value.includes('c2VzYW1l')).toBe(false)
      expect(encryption(provider(type, 'key1')).fromStorage(SECRET, value)).toBe(TEXT)
    },
  )

  it('writes with the first key, and reads with all', () => {
    const both = encryption(provider('aescbc', 'new', 'old'), IDENTITY)
    expect(Buffer.from(both.toStorage(SECRET, TEXT)).toString('latin1')).toMatch(/^k8s:enc:aescbc:v1:new:/)
    for (const value of [written('aescbc', 'old'), Buffer.from(TEXT)]) {
      expect(both.fromStorage(SECRET, value)).toBe(TEXT)
      expect(both.isStale(SECRET, value)).toBe(true)
    }
    expect(both.isStale(SECRET, written('aescbc', 'new'))).toBe(false)
  })

  it('says which key is missing', () => {
    const value = written('aescbc', 'old')
    const reading = (transformer: typeof PLAIN_TEXT) => () => transformer.fromStorage(SECRET, value)
    const place = 'Internal error occurred: unable to transform key "/registry/secrets/default/password": '
    expect(reading(encryption(provider('aescbc', 'new')))).toThrow(`${place}no matching key was found`)
    expect(reading(encryption(provider('aesgcm', 'old'), IDENTITY))).toThrow(`${place}no matching prefix found`)
    expect(reading(PLAIN_TEXT)).toThrow(`${place}identity transformer tried to read encrypted data`)
  })

  it('reads a value of aesgcm only at the place where it was written', () => {
    const moved = () => encryption(provider('aesgcm', 'key1')).fromStorage(`${SECRET}2`, written('aesgcm', 'key1'))
    expect(moved).toThrow('unable to transform key')
  })

  it('reads what the secretbox of kube-apiserver has written, unless a byte differs', () => {
    const value = Buffer.from(
      'azhzOmVuYzpzZWNyZXRib3g6djE6a2V5MTrqlJD1bWQVW6AaG8sGZ+qZ+6fg/NCuTAkdHXTqMjPzmhznedrLdzgy4rnLLx4Otpa7t+kdQhLzGwismZqe1QJoTxoK1sZYG/Et45iLjhAYJ+pF9aRbSAtQ8am1rl8zOB/59ISfk15vggnGBW4U8vRtEDoZ05K0f306DXsIhWqTHUWJGQxN6LSkS1EoxaZ5WSrfP57BCKwXNfxxHTjRAGwWN0fIJ1vHMZsU5Yey7Yxu55GGIVARg5NrvKsZYMggRbWtMQX8jrOruZuGf+0tLBLGwg7tU1z38TntcGl0sMDPVOuKMQML0+4JghmAaWffkCj5keFLY8uOmKBW6uasGQhk',
      'base64',
    )
    const key1 = { type: 'secretbox', keys: [{ name: 'key1', secret: Buffer.alloc(32, 'a') }] }
    expect(encryption(key1).fromStorage(SECRET, value)).toMatch(/^k8s\0.*password/s)
    value[200]! ^= 1
    expect(() => encryption(key1).fromStorage(SECRET, value)).toThrow('the value was modified')
  })

  it('reads what the secretbox of earlier versions has written', () => {
    const sealed =
      'bm5ubm5ubm5ubm5ubm5ubm5ubm5ubm5utr1J15lf068Xm6qDsFNgkSxYvwp7RcTZfpYPQJ+7Ngl5BbIa2yzTRNLsmVkmn4dh1pZYDLFwwV/xgo9I5bQX3sW0Uuk/E3co8FbuyGTeygYW06a/Nkj0NvgXKNTL3CbMEWCIVxFiSWS2DsjbglrknEOf6pOUisZrgoofbw=='
    const value = Buffer.concat([Buffer.from('k8s:enc:secretbox:v1:a:'), Buffer.from(sealed, 'base64')])
    const text = '{"kind":"Secret","data":{"é":"x"}} '.repeat(3)
    expect(encryption(provider('secretbox', 'a')).fromStorage(SECRET, value)).toBe(text)
  })

  it.each([
    ['secrets', ['secrets']],
    ['deployments.apps', ['deployments']],
    ['*.apps', ['deployments']],
    ['*.', ['configmaps', 'secrets']],
    ['widgets.example.com', ['example.com/widgets']],
    ['*.*', ['configmaps', 'deployments', 'example.com/widgets', 'secrets']],
  ])('encrypts the resources of the pattern %s', (pattern, expected) => {
    const transformer = createEncryption([{ resources: [pattern], providers: [provider('aescbc', 'a')] }], kindRows)
    const places = ['configmaps', 'deployments', 'example.com/widgets', 'secrets']
    const isEncrypted = (place: string) => typeof transformer.toStorage(`/registry/${place}/default/x`, '') !== 'string'
    expect(places.filter(isEncrypted)).toEqual(expected)
  })
})

describe('An EncryptionConfiguration', () => {
  const read = (providers: string) =>
    readEncryptionConfiguration(`
apiVersion: apiserver.config.k8s.io/v1
kind: EncryptionConfiguration
resources:
  - resources: [secrets]
    providers: ${providers}`)
  const secret = Buffer.alloc(32, 'a').toString('base64')

  it('has the keys of each provider', () => {
    expect(read(`[{ aescbc: { keys: [{ name: a, secret: ${secret} }] } }, { identity: {} }]`)).toEqual([
      { resources: ['secrets'], providers: [provider('aescbc', 'a'), IDENTITY] },
    ])
  })

  it.each([
    ['[]', 'resources[0].providers: must be a list with at least one item'],
    [
      '[{ rot13: {} }]',
      'resources[0].providers[0]: must be one of identity, kms, aescbc, aesgcm, secretbox. "rot13" is not supported',
    ],
    ['[{ aescbc: { keys: [{ name: a, secret: YWJj }] } }]', 'keys[0].secret: must have 16, 24 or 32 bytes'],
    ['[{ secretbox: { keys: [{ name: a, secret: YWJj }] } }]', 'keys[0].secret: must have 32 bytes'],
    [
      `[{ aescbc: { keys: [{ secret: ${secret} }] } }]`,
      'resources[0].providers[0].aescbc.keys[0].name: must be a name',
    ],
  ])('with the providers %s is refused', (providers, message) => {
    expect(() => read(providers)).toThrow(message)
  })

  it('of another kind is refused', () => {
    expect(() => readEncryptionConfiguration('kind: Secret')).toThrow('It must be an EncryptionConfiguration')
  })
})
