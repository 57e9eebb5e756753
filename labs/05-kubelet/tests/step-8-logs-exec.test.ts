/** Step 5.8: container logs, and the frames of exec. */
import { describe, expect } from 'vitest'
import * as logsModule from '#kubelet/container-logs.ts'
import * as remoteCommandModule from '#kubelet/remote-command.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { attempt, ended, NOW, SECOND } from './fixtures.ts'
import { inShort, withNotedInputs } from './noted-inputs.ts'

const { attemptForLogs, cutToLimit, formatLogEntry, parseLogOptions } = withNotedInputs(logsModule)
const { encodeFrame, exitStatus } = withNotedInputs(remoteCommandModule)

const OPTIONS = 'kubernetes core/v1 PodLogOptions'
const LOGS = 'kubernetes kubelet_pods.go, validateContainerLogStatus'
const CHANNELS = 'kubernetes remotecommand/constants.go'
const bytes = (...numbers: number[]) => Uint8Array.from(numbers)
const text = (value: string) => Buffer.from(value)

/** The meaning of a frame with this first byte and content. Bytes are a plain list here, so any Uint8Array will do. */
function decode(first: number | undefined, content: string | readonly number[] = []) {
  noteInput(first === undefined ? 'an empty frame' : `the byte ${first}, then ${inShort(content)}`)
  const rest = typeof content === 'string' ? text(content) : content
  const meaning = remoteCommandModule.decodeFrame(first === undefined ? bytes() : bytes(first, ...rest))
  return meaning.kind === 'stdin' ? { ...meaning, bytes: [...meaning.bytes] } : meaning
}

describe('The log options', () => {
  labTest(
    'come from the query parameters',
    {
      scenario: 'kubectl logs -f --timestamps --tail=10 --since=60s --limit-bytes=1000',
      rule: 'Numbers become numbers, and sinceSeconds becomes a time. Options that are missing are left out, but the three switches are always there.',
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
      const off = { follow: false, previous: false, timestamps: false }
      const expectOptions = (query: Record<string, string>, options: object) =>
        expect(parseLogOptions(query, NOW)).toEqual({ ok: true, value: { ...off, ...options } })
      noteRule('follow, previous and timestamps are true for "true" and "1", and false for anything else.')
      for (const name of Object.keys(off)) {
        for (const value of ['true', '1']) expectOptions({ [name]: value }, { [name]: true })
        for (const value of ['false', '0', 'yes']) expectOptions({ [name]: value }, {})
      }
      noteRule('tailLines may be 0, and limitBytes and sinceSeconds may be 1.')
      expectOptions({ tailLines: '0' }, { tailLines: 0 })
      expectOptions({ limitBytes: '1' }, { limitBytes: 1 })
      expectOptions({ sinceSeconds: '1' }, { sinceMs: NOW - SECOND })
      noteRule('sinceTime becomes sinceMs, in milliseconds since 1970.')
      expectOptions({ sinceTime: '2026-01-01T01:00:05+01:00' }, { sinceMs: NOW + 5 * SECOND })
      expectOptions({ sinceTime: '1970-01-01T00:00:00Z' }, { sinceMs: 0 })
    },
  )

  labTest(
    'are refused if they are invalid',
    {
      scenario: 'A number is too small, or is no whole number. A time is no time. Two options exclude each other.',
      rule: 'The message says which option is invalid, and why.',
      source: 'kubernetes pkg/apis/core/validation, ValidatePodLogOptions',
    },
    () => {
      const refusal = (query: Record<string, string>) => {
        const parsed = parseLogOptions(query, NOW)
        return parsed.ok ? undefined : parsed.message
      }
      for (const value of ['-1', '1.5', 'ten', '10x']) {
        expect(refusal({ tailLines: value })).toBe('tailLines: must be greater than or equal to 0')
      }
      for (const value of ['0', '-1']) {
        expect(refusal({ limitBytes: value })).toBe('limitBytes: must be greater than 0')
        expect(refusal({ sinceSeconds: value })).toBe('sinceSeconds: must be greater than 0')
      }
      expect(refusal({ sinceTime: 'yesterday' })).toBe('sinceTime: must be RFC 3339')
      const both = { sinceSeconds: '5', sinceTime: '2026-01-01T00:00:00Z' }
      expect(refusal(both)).toBe('at most one of sinceTime or sinceSeconds may be specified')
      noteRule('An empty text is no whole number. The option is there, so it is not missing, and it is not 0.')
      expect(refusal({ tailLines: '' })).toBe('tailLines: must be greater than or equal to 0')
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
  const third = attempt('main', { attempt: 2, state: 'CONTAINER_CREATED' })

  labTest(
    'is the newest one that has started',
    {
      scenario: 'The second attempt runs. Later, a third one is created, but has not started yet.',
      rule: 'Without --previous, the user gets the latest output that there is. An attempt that never started has none.',
      source: LOGS,
    },
    () => {
      expect(find([second, ended('main', 1)], false)).toBe('main-1')
      expect(find([third, second], false)).toBe('main-1')
      expect(find([ended('main', 1, { attempt: 1 }), ended('main', 1)], false, 'CrashLoopBackOff')).toBe('main-1')
    },
  )

  labTest(
    'is the cause of the restart with --previous',
    {
      scenario:
        'kubectl logs --previous, while the second attempt runs, after it has ended, and while the container waits in CrashLoopBackOff.',
      rule: 'With --previous, the user gets the run that led to the last restart, or to the one that the container waits for.',
      source: LOGS,
    },
    () => {
      expect(find([second, ended('main', 1)], true)).toBe('main-0')
      const crashed = ended('main', 1, { attempt: 1 })
      expect(find([crashed, ended('main', 1)], true, 'CrashLoopBackOff')).toBe('main-1')
      expect(find([crashed, ended('main', 1)], true)).toBe('main-0')
      expect(find([second, ended('main', 1)], true, 'CrashLoopBackOff')).toBe('main-0')
      expect(find([ended('main', 1)], true, 'ErrImagePull')).toBe('main-0')
      expect(find([attempt('main', { attempt: 2 }), crashed, ended('main', 1)], true)).toBe('main-1')
      noteRule('An attempt that never started has no output.')
      expect(['main-0', 'main-1']).toContain(find([third, crashed, ended('main', 1)], true))
      expect(find([third, crashed, ended('main', 1)], true, 'RunContainerError')).toBe('main-1')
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
      const waits = 'container "main" in pod "web" is waiting to start: '
      expect(find([], false, 'ErrImagePull')).toBeOneOf([`${waits}image can't be pulled`, `${waits}ErrImagePull`])
      expect(find([], false, 'CreateContainerConfigError')).toBe(`${waits}CreateContainerConfigError`)
      expect(find([], false)).toBe('container "main" in pod "web" is waiting to start: ContainerCreating')
      expect(find([attempt('main')], true)).toBe('previous terminated container "main" in pod "web" not found')
      expect(find([third], false)).toBe('container "main" in pod "web" is waiting to start: ContainerCreating')
      expect(find([ended('main', 1)], true)).toBe('previous terminated container "main" in pod "web" not found')
      expect(find([], true, 'ErrImagePull')).toBe('previous terminated container "main" in pod "web" not found')
    },
  )
})

describe('The output', () => {
  const entry = { stream: 'stdout' as const, time: '2026-01-01T00:00:00.000000001Z', text: 'hello\n' }

  labTest(
    'is the text of the entries, with --timestamps after their time',
    {
      scenario: 'One entry ends with a newline, and another one does not.',
      rule: 'The text stays as the process wrote it. No newline is added. With timestamps, the time and a space come before it.',
      source: 'kubernetes kuberuntime/logs/logs.go',
    },
    () => {
      expect(formatLogEntry(entry, false)).toBe('hello\n')
      expect(formatLogEntry(entry, true)).toBe('2026-01-01T00:00:00.000000001Z hello\n')
      expect(formatLogEntry({ ...entry, text: 'no newline' }, false)).toBe('no newline')
      expect(formatLogEntry({ ...entry, text: '  indented ' }, true)).toBe('2026-01-01T00:00:00.000000001Z   indented ')
    },
  )

  labTest(
    'ends at the byte limit',
    {
      scenario: 'kubectl logs --limit-bytes, of the text "aéb". In UTF-8, é is the two bytes 195 and 169.',
      rule: 'The limit counts bytes, and not characters. Without a limit, all of the text is sent.',
      source: OPTIONS,
    },
    () => {
      const all = [97, 195, 169, 98]
      for (const limit of [3, 2, 0, 100, undefined]) expect([...cutToLimit('aéb', limit)]).toEqual(all.slice(0, limit))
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
      expect([...encodeFrame(3, bytes(255, 0, 200))]).toEqual([3, 255, 0, 200])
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
      expect(decode(0, 'ls')).toEqual({ kind: 'stdin', bytes: [108, 115] })
      expect(decode(4, '{"Width":80,"Height":24}')).toEqual({ kind: 'resize', width: 80, height: 24 })
      expect(decode(4, '{"Width":1,"Height":1}')).toEqual({ kind: 'resize', width: 1, height: 1 })
      expect(decode(255, [0])).toEqual({ kind: 'end-of-stdin' })
      noteRule('The bytes of the input pass unchanged, also if they are no text.')
      expect(decode(0, [255, 0, 200])).toEqual({ kind: 'stdin', bytes: [255, 0, 200] })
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
      const unknown = { kind: 'unknown' }
      for (const first of [undefined, 4, 9, 255]) expect(decode(first)).toEqual(unknown)
      for (const content of ['{', 'null']) expect(decode(4, content)).toEqual(unknown)
      noteRule(
        'Only the channel 4 has sizes, only 255 closes a channel, and only stdin can be closed. All else is unknown.',
      )
      expect(decode(1, '{"Width":80,"Height":24}')).toEqual(unknown)
      expect(decode(9, [0])).toEqual(unknown)
      expect(decode(255, [1])).toEqual(unknown)
      noteRule('Width and Height must both be greater than 0. Otherwise, the frame is unknown.')
      for (const wrong of [0, -1, undefined]) {
        expect(decode(4, JSON.stringify({ Width: wrong, Height: 24 }))).toEqual(unknown)
        expect(decode(4, JSON.stringify({ Width: 80, Height: wrong }))).toEqual(unknown)
      }
    },
  )
})

describe('The exit code', () => {
  labTest(
    'reaches kubectl in a Status object',
    {
      scenario: 'kubectl exec web -- sh -c "exit 7"; echo $? prints 7.',
      rule: 'The exit code 0 is a Success, with nothing more.',
      source: CHANNELS,
    },
    () => {
      expect(exitStatus(0)).toEqual({ metadata: {}, status: 'Success' })
      noteRule('Any other code is a Failure. kubectl reads the code in the cause with the reason ExitCode.')
      for (const code of [7, 1, 137, -1]) {
        expect(exitStatus(code)).toMatchObject({
          metadata: {},
          status: 'Failure',
          message: `command terminated with non-zero exit code: exit code ${code}`,
          reason: 'NonZeroExitCode',
          details: { causes: [{ reason: 'ExitCode', message: `${code}` }] },
        })
      }
    },
  )
})
