/** Step 5.8: container logs, and the frames of exec. step-8-server.wire.test.ts tests them in the kubelet's server. */
import { describe, expect } from 'vitest'
import * as logsModule from '#kubelet/container-logs.ts'
import { decodeFrame, encodeFrame, exitStatus } from '#kubelet/remote-command.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest } from '#testing/lab-test.ts'
import { attempt, ended, NOW, SECOND } from './fixtures.ts'

const { attemptForLogs, cutToLimit, formatLogEntry, parseLogOptions } = withFrozenInputs(logsModule)

const OPTIONS = 'kubernetes core/v1 PodLogOptions'
const LOGS = 'kubernetes kubelet_pods.go, validateContainerLogStatus'
const CHANNELS = 'kubernetes remotecommand/constants.go'
const bytes = (...numbers: number[]) => Uint8Array.from(numbers)
const text = (value: string) => Buffer.from(value)

describe('The log options', () => {
  labTest(
    'come from the query parameters',
    {
      scenario: 'kubectl logs -f --timestamps --tail=10 --since=60s --limit-bytes=1000',
      rule: 'sinceSeconds becomes a time. Options that are missing are left out.',
      source: OPTIONS,
    },
    () => {
      const query = { follow: 'true', timestamps: 'true', tailLines: '10', sinceSeconds: '60', limitBytes: '1000' }
      expect(parseLogOptions(query, NOW)).toEqual({
        ok: true,
        value: {
          follow: true,
          previous: false,
          timestamps: true,
          tailLines: 10,
          sinceMs: NOW - 60 * SECOND,
          limitBytes: 1000,
        },
      })
      expect(parseLogOptions({}, NOW)).toEqual({
        ok: true,
        value: { follow: false, previous: false, timestamps: false },
      })
      expect(parseLogOptions({ previous: '1', tailLines: '0', sinceTime: '2026-01-01T00:00:00Z' }, NOW)).toEqual({
        ok: true,
        value: { follow: false, previous: true, timestamps: false, tailLines: 0, sinceMs: NOW },
      })
    },
  )

  labTest(
    'are refused if they are invalid',
    {
      scenario:
        'A negative number, a limit of zero, a word instead of a number, and two options that exclude each other.',
      rule: 'The message says which option is invalid, and why.',
      source: 'kubernetes pkg/apis/core/validation, ValidatePodLogOptions',
    },
    () => {
      const refusal = (query: Record<string, string>) => {
        const parsed = parseLogOptions(query, NOW)
        return parsed.ok ? undefined : parsed.message
      }
      expect(refusal({ tailLines: '-1' })).toBe('tailLines: must be greater than or equal to 0')
      expect(refusal({ tailLines: 'ten' })).toBe('tailLines: must be greater than or equal to 0')
      expect(refusal({ limitBytes: '0' })).toBe('limitBytes: must be greater than 0')
      expect(refusal({ sinceSeconds: '0' })).toBe('sinceSeconds: must be greater than 0')
      expect(refusal({ sinceTime: 'yesterday' })).toBe('sinceTime: must be RFC 3339')
      const both = { sinceSeconds: '5', sinceTime: '2026-01-01T00:00:00Z' }
      expect(refusal(both)).toBe('at most one of sinceTime or sinceSeconds may be specified')
    },
  )
})

describe('The attempt whose logs are sent', () => {
  const names = { pod: 'web', container: 'main' }
  const find = (attempts: ReturnType<typeof attempt>[], previous: boolean, waiting?: string) => {
    const found = attemptForLogs(names, attempts, previous, waiting)
    return found.ok ? found.value.id : found.message
  }
  const second = attempt('main', { attempt: 1 })

  labTest(
    'is the newest one that has started',
    {
      scenario: 'The second attempt runs. Later, a third one is created, but has not started yet.',
      rule: 'An attempt that has never started has no output.',
      source: LOGS,
    },
    () => {
      expect(find([second, ended('main', 1)], false)).toBe('main-1')
      const third = attempt('main', { attempt: 2, state: 'CONTAINER_CREATED' })
      expect(find([third, second], false)).toBe('main-1')
    },
  )

  labTest(
    'is the one before with --previous',
    {
      scenario:
        'kubectl logs --previous, while the second attempt runs, after it has ended, and while the container waits in CrashLoopBackOff.',
      rule: 'Only while the container waits for its restart, the newest attempt is the previous one.',
      source: LOGS,
    },
    () => {
      expect(find([second, ended('main', 1)], true)).toBe('main-0')
      const crashed = ended('main', 1, { attempt: 1 })
      expect(find([crashed, ended('main', 1)], true, 'CrashLoopBackOff')).toBe('main-1')
      expect(find([crashed, ended('main', 1)], true)).toBe('main-0')
    },
  )

  labTest(
    'may not exist',
    {
      scenario: 'The image cannot be pulled, so no attempt has started. In another pod, the first attempt runs.',
      rule: 'The message says why there are no logs. kubectl shows it to the user.',
      source: LOGS,
    },
    () => {
      expect(find([], false, 'ErrImagePull')).toBe('container "main" in pod "web" is waiting to start: ErrImagePull')
      expect(find([], false)).toBe('container "main" in pod "web" is waiting to start: ContainerCreating')
      expect(find([attempt('main')], true)).toBe('previous terminated container "main" in pod "web" not found')
    },
  )
})

describe('The output', () => {
  const entry = { stream: 'stdout' as const, time: '2026-01-01T00:00:00.000000001Z', text: 'hello\n' }

  labTest(
    'is the text of the entries, with --timestamps after their time',
    {
      scenario: 'One entry ends with a newline, and another one does not.',
      rule: 'The text stays as the process wrote it. No newline is added.',
      source: 'kubernetes kuberuntime/logs/logs.go',
    },
    () => {
      expect(formatLogEntry(entry, false)).toBe('hello\n')
      expect(formatLogEntry(entry, true)).toBe('2026-01-01T00:00:00.000000001Z hello\n')
      expect(formatLogEntry({ ...entry, text: 'no newline' }, false)).toBe('no newline')
    },
  )

  labTest(
    'ends at the byte limit',
    {
      scenario: '--limit-bytes=3 of "aéb", where é is two bytes long.',
      rule: 'The limit counts bytes, and not characters. Without a limit, all of the text is sent.',
      source: OPTIONS,
    },
    () => {
      expect(Buffer.from(cutToLimit('aéb', 3)).toString('utf8')).toBe('aé')
      expect(cutToLimit('aéb', 2)).toHaveLength(2)
      expect(cutToLimit('aéb', 100)).toHaveLength(4)
      expect(cutToLimit('aéb', undefined)).toHaveLength(4)
    },
  )
})

describe('A frame', () => {
  labTest(
    'is the number of a channel and its content',
    {
      scenario: 'A process writes "hi" to stdout. Then a frame without content is sent on stderr.',
      rule: 'The first byte is the number of the channel. Without content, the frame has only this byte.',
      source: CHANNELS,
    },
    () => {
      expect([...encodeFrame(1, text('hi'))]).toEqual([1, 104, 105])
      expect([...encodeFrame(2, bytes())]).toEqual([2])
    },
  )

  labTest(
    'from the client is input, a window size, or the end of input',
    {
      scenario: 'A user types "ls", resizes the window, and presses Ctrl-D.',
      rule: '0 is stdin, 4 is the size as JSON, and 255 closes the channel whose number follows.',
      source: 'KEP-4006',
    },
    () => {
      expect(decodeFrame(Buffer.concat([bytes(0), text('ls')]))).toEqual({ kind: 'stdin', bytes: text('ls') })
      const resize = Buffer.concat([bytes(4), text('{"Width":80,"Height":24}')])
      expect(decodeFrame(resize)).toEqual({ kind: 'resize', width: 80, height: 24 })
      expect(decodeFrame(bytes(255, 0))).toEqual({ kind: 'end-of-stdin' })
    },
  )

  labTest(
    'that is invalid does no harm',
    {
      scenario:
        'An empty frame, a channel that clients do not use, a size that is zero or no JSON, and an attempt to close stdout.',
      rule: 'The result is unknown, and nothing is thrown: no client may crash the kubelet.',
      source: CHANNELS,
    },
    () => {
      const strange = [bytes(), bytes(1, 65), bytes(9), bytes(255, 1), bytes(255), Buffer.concat([bytes(4), text('{')])]
      for (const frame of strange) expect(decodeFrame(frame)).toEqual({ kind: 'unknown' })
      const zero = Buffer.concat([bytes(4), text('{"Width":0,"Height":24}')])
      expect(decodeFrame(zero)).toEqual({ kind: 'unknown' })
      expect(decodeFrame(Buffer.concat([bytes(4), text('null')]))).toEqual({ kind: 'unknown' })
    },
  )
})

describe('The exit code', () => {
  labTest(
    'reaches kubectl in a Status object',
    {
      scenario: 'kubectl exec web -- sh -c "exit 7"; echo $? prints 7.',
      rule: 'kubectl reads the exit code in the cause with the reason ExitCode.',
      source: CHANNELS,
    },
    () => {
      expect(exitStatus(0)).toEqual({ metadata: {}, status: 'Success' })
      expect(exitStatus(7)).toEqual({
        metadata: {},
        status: 'Failure',
        message: 'command terminated with non-zero exit code: exit code 7',
        reason: 'NonZeroExitCode',
        details: { causes: [{ reason: 'ExitCode', message: '7' }] },
      })
    },
  )
})
