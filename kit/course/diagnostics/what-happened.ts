/** If something has not happened in a scene, this says what the learner's code has done instead. */
import type { Judge } from '#simulation/judge/judge.ts'
import type { Probe, Wait } from './probe.ts'
import type { Remark } from './remark.ts'

interface Component {
  linesIn(stack: string): number[]
  readonly probe?: Probe
}

/** A component that works makes a call at least once a second, and gets each answer within this time. */
const LONG_MS = 3_000
const MAX_WAITS = 3
const MAX_NEWS = 2

export function whatHappenedInstead(judge: Judge, component: Component): Remark[] {
  // An error that was caught and logged is often the reason that something is missing.
  const logged = judge.timeline.entries.findLast(({ kind }) => kind === 'log')
  const isLogShown = logged && judge.problem?.missingSinceMs !== undefined && judge.thrown === undefined
  const log = isLogShown ? [{ text: `At ${time(logged.atMs)}, the last line of ${logged.text}`, lines: [] }] : []
  return [...describeActivity(judge, component), ...log]
}

function describeActivity(judge: Judge, component: Component): Remark[] {
  const { activity, problem, nowMs } = judge
  const isMissing = problem?.missingSinceMs !== undefined
  const isSilent = nowMs - activity.lastCallMs >= LONG_MS
  // A few writes are usually other work, such as a heartbeat. Their line would lead away from the mistake.
  const writes = activity.writesWithoutEnd ? describeWrites(judge, component) : []
  if (isSilent && activity.returnedMs !== undefined) {
    const text = `Your function returned at ${time(activity.returnedMs)}, and your code does nothing any more.`
    return [{ text, lines: [] }]
  }
  const waits = isMissing || (isSilent && activity.isLoop) ? describeWaits(judge, component, isSilent) : []
  if (waits.length > 0 || writes.length > 0 || !isMissing || !activity.isLoop) return [...waits, ...writes]

  const news = [...activity.news.values()].sort((a, b) => a.atMs - b.atMs).slice(-MAX_NEWS)
  const told = news.map(({ text, atMs }) => `${text} (at ${time(atMs)})`).join(', and ')
  const written = activity.writes.size === 0 ? 'it has written nothing' : 'none of its writes has solved this'
  const text = isSilent
    ? `Your code has made no call since ${time(activity.lastCallMs)}.`
    : `In this time, your code has kept running, but ${written}.`
  const input = told
    ? `It has last received ${told}. With \`console.log\`, you can see what it makes of that.`
    : 'It has not received any object from a list or a watch.'
  return [{ text: `${text} ${input}`, lines: [] }]
}

function describeWrites({ activity }: Judge, { linesIn }: Component): Remark[] {
  const [most] = [...activity.writes].sort(([, a], [, b]) => b.count - a.count)
  if (!most) return []
  const [name, { count, lastCaller }] = most
  const times = `${count.toLocaleString('en')} times`
  return [{ text: `Meanwhile, your code has called \`${name}\` ${times}.`, lines: linesIn(lastCaller ?? '') }]
}

function describeWaits({ activity, problem, nowMs }: Judge, { probe }: Component, isSilent: boolean): Remark[] {
  // What waited in an earlier life of the component has crashed with it. A server is judged by its present request.
  const fromMs = (activity.isLoop ? activity.startedMs : problem?.missingSinceMs) ?? 0
  const isLong = ({ sinceMs }: Wait) => sinceMs >= fromMs && nowMs - sinceMs >= LONG_MS
  const codeOf = ({ line }: Wait) => probe?.lines[line - 1] ?? ''
  let waits = [...(probe?.pendingWaits ?? [])].filter((wait) => isLong(wait) && !/\.run\(/.test(codeOf(wait)))
  if (!isSilent) {
    // Code that is alive also waits for long: in a pause, and in a watch together with the functions that called it.
    if (waits.some((wait) => /for await/.test(codeOf(wait)))) return []
    waits = waits.filter((wait) => !/pause\(/.test(codeOf(wait)))
  }
  const byLine = new Map(waits.map((wait) => [wait.line, wait]))
  return [...byLine.values()].slice(0, MAX_WAITS).map(({ line, sinceMs }, at) => ({
    text: `${at === 0 ? 'Your code has been' : 'It has also been'} waiting at line ${line} since ${time(sinceMs)}.`,
    lines: [line],
  }))
}

function time(ms: number): string {
  return `${(ms / 1000).toFixed(1)} s`
}
