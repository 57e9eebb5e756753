/**
 * A late attempt that changes no judged code costs nothing. A download from Moodle or Canvas has only the last attempt,
 * so the history remembers when the earlier ones were handed in.
 *
 * A later time alone does not prove another attempt, because the earlier run may have had an outdated worksheet.
 * `falling-grades.ts` asks about that case.
 */
import { isDeepStrictEqual } from 'node:util'
import type { Delivery } from '../intake/deliveries.ts'
import type { Fingerprint } from '../intake/fingerprint.ts'
import { compare, isSentAfterwards } from '../intake/versions.ts'
import { type Attempt, type History, includesAll } from './history.ts'

/** A time without a zone is read as UTC, and a course's clocks can be this far ahead of UTC. */
const MAX_OFFSET_MS = 14 * 60 * 60 * 1000
const REMARK = 'The last attempt changes no judged code, so the time of an earlier attempt counts'

/** Gives the delivery the time at which its code was first handed in. Adds today's attempt to the history. */
export function withFirstTime(delivery: Delivery, upload: Fingerprint, { attempts }: History): Delivery {
  const { work, uploads = [], doubts = [], ambiguous = [], remarks = [] } = delivery
  const { submitted, late, changedAfterwards, ...student } = delivery.student
  const [submittedMs, fileNumber] = upload.order
  if (!work || changedAfterwards || !(submittedMs || fileNumber)) return delivery

  const archives = uploads.filter((each) => each.archive !== undefined && !isSentAfterwards(each))
  const now: Attempt = {
    upload,
    times: { ...(submitted && { submitted }), ...(late && { late }) },
    modifiedMs: Math.max(0, ...archives.map(({ modifiedMs }) => modifiedMs)),
    seenMs: Date.now(),
  }
  const known = attempts.get(student.id) ?? []
  const others = known.filter((each) => isOtherAttempt(each, now))
  // Other runs may have seen today's attempt with other steps, or with other mailed corrections.
  const same = known.filter((each) => !others.includes(each) && isDeepStrictEqual(each.times, now.times))
  if (!same.some((each) => each.upload.name === upload.name)) same.push(now)
  attempts.set(student.id, [...others, ...same])

  const steps = Object.keys(upload.steps)
  const hasUnjudgedCode = [...doubts.map(({ step }) => step), ...ambiguous.flatMap((file) => file.steps)].some((step) =>
    steps.includes(step),
  )
  const hasSameCode = ({ upload: before }: Attempt) =>
    includesAll(Object.keys(before.steps), steps) &&
    (before.timed === upload.timed ||
      (!hasUnjudgedCode &&
        same.some((each) => steps.every((id) => before.steps[id]!.code === each.upload.steps[id]?.code))))
  const [first] = [now, ...others.filter(hasSameCode)].sort((a, b) => compare(a.upload.order, b.upload.order))
  if (isDeepStrictEqual(first!.times, now.times)) return delivery
  return { ...delivery, student: { ...student, ...first!.times }, remarks: [...remarks, REMARK] }
}

/** True if the files differ, or if the checker had the earlier attempt before today's was handed in. */
function isOtherAttempt(earlier: Attempt, now: Attempt): boolean {
  const [, earlierFileNumber] = earlier.upload.order
  const [submittedMs = 0, fileNumber] = now.upload.order
  const isSeenBefore = earlier.times.submitted !== now.times.submitted && earlier.seenMs < submittedMs - MAX_OFFSET_MS
  return (
    isSeenBefore ||
    earlier.upload.timed !== now.upload.timed ||
    earlier.modifiedMs !== now.modifiedMs ||
    earlierFileNumber !== fileNumber
  )
}
