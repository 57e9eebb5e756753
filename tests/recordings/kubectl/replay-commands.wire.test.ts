/** Replays a few commands on a complete control plane. */
import { expect, it } from 'vitest'
import { silentLog } from '#kit/contracts/log.ts'
import { describeWith } from '#testing/tools.ts'
import type { Transcript } from './compare.ts'
import { replayCommands } from './replay-commands.ts'

/** In the format of a recording. */
const recorded: readonly Transcript[] = [
  {
    command: 'kubectl create configmap cm --from-literal=a=b',
    exit: 0,
    stdout: 'configmap/cm created\n',
    stderr: '',
  },
  {
    command: `kubectl get cm cm -o 'jsonpath={.data.a} {.metadata.uid}'`,
    exit: 0,
    stdout: 'b 28ae403c-2eab-402b-a0c1-38ac1a7629da',
    stderr: '',
  },
  { command: 'kubectl get cm cm -o name', exit: 1, stdout: 'configmap/other\n', stderr: '' },
]

describeWith(['kubectl'], 'a recording that is replayed in our cluster', () => {
  it('shows equal commands as equal, and others as different', async () => {
    const seen: number[] = []
    const { comparisons } = await replayCommands(recorded, silentLog, {
      only: new Set([1, 3]),
      onComparison: ({ number }) => seen.push(number),
    })
    expect(seen).toEqual([1, 3])
    const unexpected = comparisons.map((comparison) =>
      comparison.unexpected.map(({ where, text }) => `${where} ${text}`),
    )
    expect(unexpected).toEqual([[], ['exit 0, not 1', 'stdout + configmap/cm', 'stdout - configmap/other']])
  })
})
