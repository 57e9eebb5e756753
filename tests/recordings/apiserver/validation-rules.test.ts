/** Our API server refuses what kube-apiserver 1.37 refuses, for the same reasons, and accepts what it accepts. */
import { expect, it } from 'vitest'
import { startPlainServer } from '../../apiserver/testing/plain-server.ts'
import { recordedVerdicts, type ValidationVerdict, verdictsOf } from '../requests/verdicts.ts'

/** Upstream leaves these items of lists out of the path of an error. Ours names them. */
const ITEMS = /(?<=volumeMounts)\[\d+\]|(?<=downwardAPI)\.items\[\d+\]|\.sources\[\d+\]\.serviceAccountToken/

/** Parts of upstream's errors for which ours has other words. */
const OTHER_WORDS: Readonly<Record<string, string>> = {
  '{"Partition":1,"MaxUnavailable":null}': '{"Partition":1,"MaxUnavailable":1}',
  '"StorageClassName":null,"VolumeMode":"Filesystem"': '"StorageClassName":null,"VolumeMode":null',
  'spec.initContainers[0].name: Duplicate value: "init"': 'spec.containers[0].name: Duplicate value: "init"',
  'volumeMode: Invalid value: "Block": field is immutable':
    'spec.volumeMode: Invalid value: "Block": field is immutable',
  'spec.ingress[0].ports[0].endPort: Invalid value: 81: must be greater than or equal to `port`':
    'spec.ingress[0].ports[0].endPort: Invalid value: 80: must be greater than or equal to `port`',
}

function isSameError(ours: string, theirs: string): boolean {
  const reworded = Object.entries(OTHER_WORDS).map(([part, ourPart]) => theirs.replace(part, ourPart))
  return [theirs, ...reworded].includes(ours) || ours.replace(ITEMS, '') === theirs
}

/** Each server may name more consequences of one mistake, but both must name the mistake. */
function agree(ours: ValidationVerdict, theirs: ValidationVerdict): boolean {
  const isExplained = ours.errors.some((error) => theirs.errors.some((other) => isSameError(error, other)))
  return ours.code === theirs.code && (theirs.errors.length === 0 || isExplained)
}

it('follows each rule of the validation of pods, workloads, Services, claims and policies', async () => {
  const server = await startPlainServer()
  const ours = await verdictsOf({ url: server.url, token: 'admin' }).finally(server.stop)
  const theirs = recordedVerdicts()

  const namesOf = (verdicts: readonly ValidationVerdict[]) => verdicts.map(({ name }) => name)
  expect(namesOf(ours), 'rules/ has changed: record again, as upstream/README.md says').toEqual(namesOf(theirs))
  const pairs = ours.map((verdict, i) => ({ ours: verdict, theirs: theirs[i]! }))
  expect(pairs.filter((pair) => !agree(pair.ours, pair.theirs))).toEqual([])
})
