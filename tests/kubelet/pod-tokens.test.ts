/** The tokens that a kubelet keeps for its pods. */
import { describe, expect, it } from 'vitest'
import type { Pod, Stored } from '#kit/api/objects.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { createPodTokens } from '#kubelet/given/volumes/pod-tokens.ts'
import { VirtualClock } from '#simulators/virtual-clock.ts'

const HOUR_MS = 3_600_000
const pod: Stored<Pod> = {
  metadata: { name: 'web', namespace: 'shop', uid: 'uid-1', resourceVersion: '1', creationTimestamp: '' },
  spec: { serviceAccountName: 'robot', containers: [] },
}

describe('the tokens of a node’s pods', () => {
  function setUp() {
    const clock = new VirtualClock()
    const asked: { ref: unknown; spec: unknown }[] = []
    let isAway = false
    const create = async (_resource: unknown, object: { spec: { expirationSeconds: number } }, ref: unknown) => {
      if (isAway) throw new Error('the server is away')
      asked.push({ ref, spec: object.spec })
      const expirationTimestamp = new Date(clock.now() + object.spec.expirationSeconds * 1000).toISOString()
      return { status: { token: `token-${asked.length}`, expirationTimestamp } }
    }
    const tokens = createPodTokens({ client: { create } as unknown as ApiClient, clock, log: silentLog })
    const renewed = new Promise<string>((resolve) => tokens.onRenewed(resolve))
    return {
      clock,
      asked,
      tokens,
      renewed,
      goAway() {
        isAway = true
      },
    }
  }

  it('are bound to the pod, with its service account and its audience', async () => {
    const { tokens, asked } = setUp()
    await tokens.tokenFor(pod, { audience: 'vault', expirationSeconds: 600 })
    expect(asked).toEqual([
      {
        ref: { namespace: 'shop', name: 'robot', subresource: 'token' },
        spec: {
          audiences: ['vault'],
          expirationSeconds: 600,
          boundObjectRef: { kind: 'Pod', apiVersion: 'v1', name: 'web', uid: 'uid-1' },
        },
      },
    ])
  })

  it('are requested once, and again after 80 % of their lifetime', async () => {
    const { clock, tokens, renewed } = setUp()
    expect(await tokens.tokenFor(pod, {})).toBe('token-1')
    clock.advance(0.79 * HOUR_MS)
    expect(await tokens.tokenFor(pod, {})).toBe('token-1')
    clock.advance(0.01 * HOUR_MS)
    expect(await tokens.tokenFor(pod, {}), 'while the request is under way').toBe('token-1')
    expect(await renewed).toBe('uid-1')
    expect(await tokens.tokenFor(pod, {})).toBe('token-2')
    expect(await tokens.tokenFor(pod, { audience: 'vault' }), 'for another audience').toBe('token-3')
  })

  it('are replaced after a day, also with a longer lifetime', async () => {
    const { clock, tokens, renewed } = setUp()
    const forAYear = { expirationSeconds: 365 * 24 * 3600 }
    expect(await tokens.tokenFor(pod, forAYear)).toBe('token-1')
    clock.advance(24 * HOUR_MS)
    await tokens.tokenFor(pod, forAYear)
    await renewed
    expect(await tokens.tokenFor(pod, forAYear)).toBe('token-2')
  })

  it('are kept, even after they have expired, if no new one can be requested', async () => {
    const { clock, tokens, goAway } = setUp()
    await tokens.tokenFor(pod, {})
    goAway()
    clock.advance(0.9 * HOUR_MS)
    expect(await tokens.tokenFor(pod, {})).toBe('token-1')
    clock.advance(0.1 * HOUR_MS)
    expect(await tokens.tokenFor(pod, {})).toBe('token-1')
    await expect(tokens.tokenFor(pod, { audience: 'vault' })).rejects.toThrow('the server is away')
  })

  it('are deleted with their pod', async () => {
    const { tokens } = setUp()
    await tokens.tokenFor(pod, {})
    tokens.forget('uid-1')
    expect(await tokens.tokenFor(pod, {})).toBe('token-2')
  })
})
