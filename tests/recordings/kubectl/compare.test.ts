/** The comparison of two transcripts. */
import { describe, expect, it } from 'vitest'
import { splitWords } from '#tests/apiserver/testing/kubectl.ts'
import { ACCEPTED, judge } from './accepted.ts'
import { compareTranscripts, type Transcript } from './compare.ts'
import { normalise } from './normalise.ts'

const transcript = (more: Partial<Transcript>): Transcript => ({
  command: 'kubectl get pods',
  exit: 0,
  stdout: '',
  stderr: '',
  ...more,
})
const texts = (ours: Transcript, theirs: Transcript) =>
  compareTranscripts(ours, theirs).map(({ where, text }) => `${where} ${text}`)

describe('two transcripts of one command', () => {
  it('are equal if only uids, times and generated names differ', () => {
    const table = (pod: string, age: string) => `NAME                  READY   AGE\nweb-${pod}   1/1     ${age}\n`
    expect(
      texts(
        transcript({ stdout: table('6bdfff576c-45xpt', '10s') }),
        transcript({ stdout: table('ghbjdfhfd-8sxmw', '2m3s') }),
      ),
    ).toEqual([])
    expect(normalise('uid: 28ae403c-2eab-402b-a0c1-38ac1a7629da at 2026-01-02T03:04:05Z')).toBe('uid: <uid> at <time>')
    expect(normalise('Sun, 22 Nov 2026 15:03:59 +0000, eyJh.eyJi.c_-')).toBe('<time>, <token>')
    expect(normalise('"resourceVersion": "12", resourceVersion=0, 10.96.3.4 but 10.96.0.1')).toBe(
      '"resourceVersion": "<version>", resourceVersion=0, <cluster ip> but 10.96.0.1',
    )
    expect(normalise('    cpu: 50m, web-proxy')).toBe('    cpu: 50m, web-proxy')
  })

  it('differ if text, order or exit code differ', () => {
    const create = { command: 'kubectl create -f -' }
    expect(
      texts(transcript({ ...create, stdout: 'a\nb\n' }), transcript({ ...create, stdout: 'a\nc\n', exit: 1 })),
    ).toEqual(['exit 0, not 1', 'stdout + b', 'stdout - c'])
    expect(texts(transcript({ ...create, stderr: 'a\nb\n' }), transcript({ ...create, stderr: 'b\na\n' }))).toEqual([
      'stderr the same lines in another order',
    ])
    expect(texts(transcript({ stdout: 'a\nb\n' }), transcript({ stdout: 'b\na\n' }))).toEqual([])
    expect(texts(transcript({ exit: 0 }), transcript({ exit: 'timeout' }))).toEqual([])
  })
})

describe('accepted differences', () => {
  it('are specific: none accepts every difference', () => {
    for (const line of ['', 'x', '+ x', '- x']) {
      expect(ACCEPTED.filter(({ text }) => text.test(line)).map(({ reason }) => reason)).toEqual([])
    }
  })

  it('hold only for their commands', () => {
    const differences = compareTranscripts(transcript({ stdout: 'UID  1\n' }), transcript({ stdout: 'UID  admin\n' }))
    expect(differences).toHaveLength(2)
    expect(judge('kubectl auth whoami', differences).unexpected).toEqual([])
    expect(judge('kubectl describe pod web', differences).unexpected).toEqual(differences)
  })
})

describe('a command line', () => {
  it('is split as a shell would', () => {
    expect(splitWords(`kubectl patch x -p '{"a":"b c"}' --name="x y" a\\ b`)).toEqual([
      'kubectl',
      'patch',
      'x',
      '-p',
      '{"a":"b c"}',
      '--name=x y',
      'a b',
    ])
  })
})
