/** Step 4.17 ★: a claim and a volume find each other, in two writes. */
import { describe, expect } from 'vitest'
import { BIND_COMPLETED } from '#controllers/given/volumes/claims.ts'
import * as bindingModule from '#controllers/volumes/binding.ts'
import type { PersistentVolume, PersistentVolumeClaim, Stored } from '#kit/api/objects.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { ago, stored } from './support/objects.ts'

const { afterRelease, bestVolume, bindingStep, isReservedFor } = withFrozenInputs(bindingModule)

type ClaimSpec = NonNullable<PersistentVolumeClaim['spec']>
type VolumeSpec = NonNullable<PersistentVolume['spec']>

/** The claim `data` of 1Gi; its uid is `uid-data`. */
function claim(spec: Partial<ClaimSpec> = {}, metadata: object = {}): Stored<PersistentVolumeClaim> {
  const whole = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } }, ...spec }
  return stored('PersistentVolumeClaim', 'data', { spec: whole }, metadata) as Stored<PersistentVolumeClaim>
}
const bound = (volumeName: string) => claim({ volumeName }, { annotations: { [BIND_COMPLETED]: 'yes' } })

/** Free, unless the spec or the phase say otherwise. */
function volume(
  name: string,
  storage: string,
  spec: Partial<VolumeSpec> = {},
  { phase = 'Available', ...metadata }: { phase?: string; deletionTimestamp?: string } = {},
): Stored<PersistentVolume> {
  const whole = { capacity: { storage }, accessModes: ['ReadWriteOnce'], ...spec }
  const more = { namespace: undefined, ...metadata }
  return stored('PersistentVolume', name, { spec: whole, status: { phase } }, more) as Stored<PersistentVolume>
}
const forData = (uid?: string) => ({ claimRef: { namespace: 'default', name: 'data', ...(uid && { uid }) } })

const source = 'kubernetes pkg/controller/volume/persistentvolume/pv_controller.go'
const nameOf = (found: Stored<PersistentVolume> | undefined) => found?.metadata.name

labTest(
  'a volume is reserved for one claim, not for one name',
  {
    scenario:
      'The claimRef of a volume has the name of the claim. The uid is missing, then right, then that of an earlier claim.',
    rule: 'Names are used again, uids never. A claim must not get the data of another one that had the same name.',
    source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: IsVolumeBoundToClaim',
  },
  () => {
    const isReservedWith = (claimRef: VolumeSpec['claimRef']) => {
      noteInput({ claimRef, claim: 'default/data with uid-data' })
      return isReservedFor(volume('v', '1Gi', { claimRef }), claim())
    }
    expect(isReservedWith(forData('uid-data').claimRef)).toBe(true)
    expect(isReservedWith(forData('uid-earlier').claimRef)).toBe(false)
    noteRule('A claimRef without a uid names the claim with this namespace and name, and no other one.')
    expect(isReservedWith(forData().claimRef)).toBe(true)
    expect(isReservedWith({ namespace: 'other', name: 'data' })).toBe(false)
    expect(isReservedWith({ namespace: 'default', name: 'other' })).toBe(false)
    noteRule('A volume without a claimRef is reserved for nobody.')
    expect(isReservedWith(undefined)).toBe(false)
  },
)

describe('the best volume', () => {
  labTest(
    'is the smallest one that is large enough',
    {
      scenario: 'A claim asks for 1Gi. There are volumes of 20Gi, 900Mi, 3Gi and 1024Mi, in this order.',
      rule: 'Compare sizes as numbers, and do not waste a large volume on a small claim.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const all = [
        volume('large', '20Gi'),
        volume('small', '900Mi'),
        volume('medium', '3Gi'),
        volume('exact', '1024Mi'),
      ]
      noteInput('all four volumes')
      expect(nameOf(bestVolume(claim(), all))).toBe('exact')
      noteInput('only 20Gi, 900Mi and 3Gi')
      expect(nameOf(bestVolume(claim(), all.slice(0, 3)))).toBe('medium')
      noteRule('A volume that is too small is never chosen.')
      noteInput('a claim for 100Gi')
      expect(bestVolume(claim({ resources: { requests: { storage: '100Gi' } } }), all)).toBeUndefined()
    },
  )

  labTest(
    'is free',
    {
      scenario: 'One volume is being deleted, one is reserved for another claim, one is new, and one was released.',
      rule: 'Only a volume without a claimRef and with the phase Available is free. A released volume has data in it.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const other = { claimRef: { namespace: 'default', name: 'other', uid: 'uid-other' } }
      noteRule('A volume that is being deleted is never chosen.')
      noteInput('a free volume with a deletionTimestamp')
      expect(bestVolume(claim(), [volume('v', '1Gi', {}, { deletionTimestamp: ago(5) })])).toBeUndefined()
      noteRule('Only a volume without a claimRef and with the phase Available is free.')
      noteInput('an Available volume whose claimRef names another claim')
      expect(bestVolume(claim(), [volume('v', '1Gi', other)])).toBeUndefined()
      noteInput('a volume in the phase Pending')
      expect(bestVolume(claim(), [volume('v', '1Gi', {}, { phase: 'Pending' })])).toBeUndefined()
      noteInput('a Released volume of an earlier claim with this name')
      expect(bestVolume(claim(), [volume('v', '1Gi', forData('uid-earlier'), { phase: 'Released' })])).toBeUndefined()
    },
  )

  labTest(
    'has the storage class of the claim, and what else it asks for',
    {
      scenario: 'Two volumes have the class "fast" and no class. Claims ask for "fast", for "", and for no class.',
      rule: 'The storage classes must be equal. An empty class and a missing one are the same here.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const all = [volume('fast', '1Gi', { storageClassName: 'fast' }), volume('plain', '2Gi')]
      const chosen = (spec: Partial<ClaimSpec>) => {
        noteInput({ claim: spec })
        return nameOf(bestVolume(claim(spec), all))
      }
      expect(chosen({ storageClassName: 'fast' })).toBe('fast')
      expect(chosen({ storageClassName: '' })).toBe('plain')
      expect(chosen({})).toBe('plain')
      expect(chosen({ storageClassName: 'slow' })).toBeUndefined()
      noteInput('a claim without a class, and a volume with the class ""')
      expect(nameOf(bestVolume(claim(), [volume('v', '1Gi', { storageClassName: '' })]))).toBe('v')
      noteRule('The volume must offer all else that the claim asks for, such as its access modes (offers).')
      expect(chosen({ accessModes: ['ReadWriteMany'] })).toBeUndefined()
    },
  )

  labTest(
    'is the one that is reserved for the claim',
    {
      scenario: 'A volume of 5Gi is reserved for the claim. A smaller one is free.',
      rule: 'A reserved volume comes first, whatever its class and phase. Somebody has chosen it: an administrator, or this controller before it was killed.',
      source: 'kubernetes k8s.io/component-helpers/storage/volume/pv_helpers.go: FindMatchingVolume',
    },
    () => {
      const reserved = volume(
        'reserved',
        '5Gi',
        { ...forData('uid-data'), storageClassName: 'any' },
        { phase: 'Bound' },
      )
      expect(nameOf(bestVolume(claim(), [volume('free', '1Gi'), reserved]))).toBe('reserved')
      noteRule('Even a reserved volume must be large enough, and must not be terminating.')
      noteInput('a claim for 9Gi, and the reserved volume of 5Gi')
      expect(bestVolume(claim({ resources: { requests: { storage: '9Gi' } } }), [reserved])).toBeUndefined()
      const terminating = volume('reserved', '5Gi', forData(), { deletionTimestamp: ago(5) })
      noteInput('a reserved volume that is being deleted, and a free one')
      expect(nameOf(bestVolume(claim(), [terminating, volume('free', '1Gi')]))).toBe('free')
      noteRule('Even a reserved volume must have the access modes and the volume mode of the claim (hasModes).')
      noteInput('a claim for ReadWriteMany, and a reserved volume with ReadWriteOnce')
      expect(nameOf(bestVolume(claim({ accessModes: ['ReadWriteMany'] }), [reserved]))).toBeUndefined()
      noteInput('a claim with the volumeMode Block, and a reserved volume with Filesystem')
      expect(nameOf(bestVolume(claim({ volumeMode: 'Block' }), [reserved]))).toBeUndefined()
      noteRule('The labels of a reserved volume do not matter.')
      noteInput('a claim with a selector, and a reserved volume without labels')
      expect(nameOf(bestVolume(claim({ selector: { matchLabels: { disk: 'ssd' } } }), [reserved]))).toBe('reserved')
    },
  )
})

describe('binding', () => {
  labTest(
    'writes the volume first, then the claim, and can go on after either',
    {
      scenario: 'A claim and a free volume. Look at them before the first write, after it, and after the second.',
      rule: 'claimRef with uid, then volumeName. The objects say which write is next.',
      source: `${source}: bind`,
    },
    () => {
      const free = volume('v', '1Gi')
      const taken = volume('v', '1Gi', forData('uid-data'), { phase: 'Bound' })
      noteInput('before the first write')
      expect(bindingStep(claim(), [free])).toEqual({ write: 'claimRef', volume: free })
      noteInput('the claimRef has the uid of the claim, which has no volumeName yet')
      expect(bindingStep(claim(), [volume('a', '1Gi'), taken])).toEqual({ write: 'volumeName', volume: taken })
      noteInput('after both writes')
      expect(bindingStep(bound('v'), [volume('a', '1Gi'), taken])).toEqual({ phase: 'Bound', volume: taken })
      noteRule(
        'The write volumeName also adds the annotation, so a claim needs it even if its user has named the volume.',
      )
      noteInput('the two name each other, but the claim lacks the annotation')
      expect(bindingStep(claim({ volumeName: 'v' }), [taken])).toEqual({ write: 'volumeName', volume: taken })
      noteRule('After the binding, it does not matter whether the volume fits.')
      noteInput('after both writes; the volume has become too small, and is being deleted')
      const unfit = volume('v', '1Mi', forData('uid-data'), { phase: 'Bound', deletionTimestamp: ago(5) })
      expect(bindingStep(bound('v'), [unfit])).toEqual({ phase: 'Bound', volume: unfit })
    },
  )

  labTest(
    'adds the uid to a reservation',
    {
      scenario: 'An administrator has reserved a volume for `default/data`, without a uid.',
      rule: 'Without the uid, the next claim with this name would get the data.',
      source: `${source}: bindVolumeToClaim`,
    },
    () => {
      const reserved = volume('v', '1Gi', forData())
      expect(bindingStep(claim(), [reserved])).toEqual({ write: 'claimRef', volume: reserved })
    },
  )

  labTest(
    'takes the volume that the claim names, or none',
    {
      scenario:
        'A claim has the volumeName "mine". It does not exist, then it belongs to another claim, then it is free.',
      rule: 'A user who names a volume wants this one. Until it is free, the claim is Pending.',
      source: `${source}: syncUnboundClaim`,
    },
    () => {
      const named = claim({ volumeName: 'mine' })
      const other = volume('other', '1Gi')
      const taken = volume('mine', '1Gi', { claimRef: { namespace: 'default', name: 'x', uid: 'uid-x' } })
      const free = volume('mine', '1Gi')
      noteRule('A claim that cannot have a volume is Pending.')
      noteInput('a claim without a volumeName, and no volume')
      expect(bindingStep(claim(), [])).toEqual({ phase: 'Pending' })
      noteRule('A user who names a volume wants this one. Until it is free, the claim is Pending.')
      noteInput('"mine" does not exist, and another volume is free')
      expect(bindingStep(named, [other])).toEqual({ phase: 'Pending' })
      noteInput('"mine" belongs to another claim')
      expect(bindingStep(named, [other, taken])).toEqual({ phase: 'Pending' })
      noteInput('"mine" is free')
      expect(bindingStep(named, [other, free])).toEqual({ write: 'claimRef', volume: free })
      noteInput('"mine" belongs to an earlier claim with the same name')
      expect(bindingStep(named, [volume('mine', '1Gi', forData('uid-earlier'))])).toEqual({ phase: 'Pending' })
      noteInput('"mine" is reserved for another claim, without a uid')
      expect(bindingStep(named, [volume('mine', '1Gi', { claimRef: { namespace: 'default', name: 'x' } })])).toEqual({
        phase: 'Pending',
      })
    },
  )

  labTest(
    'never replaces the volume of a claim that was bound',
    {
      scenario: 'The volume of a bound claim has disappeared, or belongs to another claim now. Another volume is free.',
      rule: 'The data was in that volume. An empty one instead would hide the loss.',
      source: `${source}: syncBoundClaim`,
    },
    () => {
      const free = volume('free', '1Gi')
      const taken = volume('v', '1Gi', { claimRef: { namespace: 'default', name: 'x', uid: 'uid-x' } })
      noteInput('its volume does not exist')
      expect(bindingStep(bound('v'), [free])).toEqual({ phase: 'Lost' })
      noteInput('its volume belongs to another claim')
      expect(bindingStep(bound('v'), [free, taken])).toEqual({ phase: 'Lost' })
      noteRule('A claim with the annotation was bound before, even if it no longer names its volume.')
      noteInput('the annotation without a volumeName, and a free volume')
      expect(bindingStep(claim({}, { annotations: { [BIND_COMPLETED]: 'yes' } }), [free])).toEqual({ phase: 'Lost' })
    },
  )
})

labTest(
  'after its claim, a volume follows its reclaim policy',
  {
    scenario: 'The claim of a volume is there, then it is gone, then there is a new claim with the same name.',
    rule: 'A claim with another uid is another claim. Only the policy Delete deletes data.',
    source: `${source}: syncVolume, reclaimVolume`,
  },
  () => {
    const fate = (
      spec: Partial<VolumeSpec>,
      policy: string | undefined,
      present: Stored<PersistentVolumeClaim> | undefined,
    ) => {
      noteInput({ ...spec, policy, 'uid of the present claim': present?.metadata.uid ?? 'none' })
      return afterRelease(volume('v', '1Gi', { ...spec, persistentVolumeReclaimPolicy: policy }), present)
    }
    const wasBound = forData('uid-data')
    noteRule('While its claim exists, nothing happens to a volume.')
    expect(fate(wasBound, 'Delete', claim())).toBeUndefined()
    expect(fate(wasBound, 'Retain', claim())).toBeUndefined()
    noteRule('A claim that is being deleted is not gone yet: a pod may still use its data.')
    expect(fate(wasBound, 'Delete', claim({}, { deletionTimestamp: '2026-01-01T00:00:00Z' }))).toBeUndefined()
    noteRule('When the claim is gone, the policy decides. A claim with another uid is another claim.')
    expect(fate(wasBound, 'Delete', undefined)).toBe('Delete')
    expect(fate(wasBound, 'Delete', claim({}, { uid: 'uid-new' }))).toBe('Delete')
    noteRule('Only the policy Delete deletes data. With every other one, the answer is Retain.')
    for (const policy of ['Retain', 'Recycle', undefined]) expect(fate(wasBound, policy, undefined)).toBe('Retain')
    noteRule('A volume whose claimRef is missing or has no uid was never bound, so nothing happens to it.')
    expect(fate(forData(), 'Delete', undefined)).toBeUndefined()
    expect(fate(forData(), 'Delete', claim())).toBeUndefined()
    expect(fate({}, 'Delete', undefined)).toBeUndefined()
  },
)
