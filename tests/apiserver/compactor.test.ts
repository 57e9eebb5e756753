/** One of a cluster's API servers compacts etcd. They coordinate only through a key in etcd. */
import { describe, expect, it, vi } from 'vitest'
import { compactOnce } from '#apiserver/given/storage/compactor.ts'
import { etcdErrors } from '#kit/etcd-api/errors.ts'
import { createSimEtcdStore } from '#simulators/etcd-store.ts'

const nothingSeen = { modRevision: 0, revision: 0 }

describe('compaction', () => {
  it('first only writes its marker key', async () => {
    const etcd = createSimEtcdStore()
    const before = etcd.put('/registry/x', '1')
    const seen = await compactOnce(etcd, nothingSeen)
    expect(etcd.contents().get('compact_rev_key')?.value).toBe('0')
    expect(seen).toEqual({ modRevision: before + 1, revision: before + 1 })
    expect((await etcd.range({ from: '/', to: '0', revision: 1 })).kvs).toEqual([])
  })

  it('compacts to the revision of the round before', async () => {
    const etcd = createSimEtcdStore()
    const seen = await compactOnce(etcd, nothingSeen)
    const later = etcd.put('/registry/x', '1')
    await compactOnce(etcd, seen)
    expect(etcd.contents().get('compact_rev_key')?.value).toBe(String(seen.revision))
    const at = (revision: number) => etcd.range({ from: '/', to: '0', revision })
    await expect(at(seen.revision - 1)).rejects.toMatchObject({ name: 'CompactedError' })
    expect((await at(later)).kvs).toHaveLength(1)
  })

  it('is done by the server that updates the marker first, in one transaction', async () => {
    const etcd = createSimEtcdStore()
    const one = await compactOnce(etcd, nothingSeen)
    const other = await compactOnce(etcd, nothingSeen)
    expect(other).toEqual(one)
    etcd.put('/registry/x', '1')
    await compactOnce(etcd, one)
    const beaten = await compactOnce(etcd, other)
    // The simulated store forgets them with each compaction.
    expect(etcd.transactions).toHaveLength(1)
    expect(etcd.contents().get('compact_rev_key')?.modRevision).toBe(beaten.modRevision)
  })

  it('works without the marker if etcd has no space left, because a compaction frees space', async () => {
    const etcd = createSimEtcdStore()
    const seen = await compactOnce(etcd, nothingSeen)
    const later = etcd.put('/registry/x', '1')
    vi.spyOn(etcd, 'txn').mockRejectedValueOnce(etcdErrors.noSpace())
    const next = await compactOnce(etcd, seen)
    const at = (revision: number) => etcd.range({ from: '/', to: '0', revision })
    await expect(at(seen.revision - 1)).rejects.toMatchObject({ name: 'CompactedError' })
    expect(next).toEqual({ modRevision: seen.modRevision, revision: later })
    const after = await compactOnce(etcd, next)
    expect(after.revision, 'with room, the marker moves again').toBe(later + 1)
  })
})
