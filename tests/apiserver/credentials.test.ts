/** Credentials in requests: tokens in the list of WebSocket protocols, and impersonation. */
import type { IncomingMessage } from 'node:http'
import { describe, expect, it } from 'vitest'
import { credentialsOf } from '#apiserver/given/http/credentials.ts'
import { offeredProtocols } from '#kit/streams/protocols.ts'

/** A request as node:http makes it of these headers. */
function requestWith(sent: Readonly<Record<string, readonly string[]>>): IncomingMessage {
  const headersDistinct = Object.fromEntries(Object.entries(sent).map(([name, values]) => [name, [...values]]))
  const headers = Object.fromEntries(Object.entries(sent).map(([name, values]) => [name, values.join(', ')]))
  return { socket: {}, headers, headersDistinct } as unknown as IncomingMessage
}

describe('a token in the list of WebSocket protocols', () => {
  const bearer = `base64url.bearer.authorization.k8s.io.${Buffer.from('secret').toString('base64url')}`
  const offering = (...protocols: string[]) => requestWith({ 'sec-websocket-protocol': [protocols.join(', ')] })

  it('is a bearer token, and is removed from the list', () => {
    const request = offering('v5.channel.k8s.io', bearer, 'v4.channel.k8s.io')
    expect(credentialsOf(request)).toEqual({ bearerToken: 'secret' })
    expect(offeredProtocols(request, 'sec-websocket-protocol')).toEqual(['v5.channel.k8s.io', 'v4.channel.k8s.io'])
    expect(request.headers['sec-websocket-protocol']).toBe('v5.channel.k8s.io, v4.channel.k8s.io')
  })

  it('is refused if it is empty, the only protocol, or there twice', () => {
    const empty = 'base64url.bearer.authorization.k8s.io.'
    for (const protocols of [[bearer], [bearer, bearer, 'v5.channel.k8s.io'], [empty, 'v5.channel.k8s.io']]) {
      expect(() => credentialsOf(offering(...protocols))).toThrow('Unauthorized')
    }
    expect(credentialsOf(offering('v5.channel.k8s.io'))).toEqual({})
  })
})

describe('impersonation', () => {
  it('uses headers, and some of them may be repeated', () => {
    const request = requestWith({
      authorization: ['Bearer secret'],
      'impersonate-user': ['ann'],
      'impersonate-uid': ['7'],
      'impersonate-group': ['developers', 'testers'],
      'impersonate-extra-example.org%2fscopes': ['read', 'write'],
    })
    expect(credentialsOf(request)).toEqual({
      bearerToken: 'secret',
      impersonate: {
        user: 'ann',
        uid: '7',
        groups: ['developers', 'testers'],
        extra: { 'example.org/scopes': ['read', 'write'] },
      },
    })
  })
})
