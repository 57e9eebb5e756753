/** Whose code has run: where parts are not written, the solution stands in, and people must know it. */

import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine } from '#loading/component-sources.ts'
import { courseSteps, type Lab, namesOf, readCatalog, type Step } from '../../catalog.ts'
import { readLabParts } from '../parts/parts.ts'

/** The steps with parts that are not written. */
export function unwrittenSteps(root: string, lab: Lab, among: readonly Step[] = courseSteps(lab)): Step[] {
  const missing = new Set(readLabParts(root, lab).flatMap(({ step, written }) => (written ? [] : [step])))
  return among.filter(({ id }) => missing.has(id))
}

/**
 * For a cluster that runs a learner's labs: a sentence for each lab that is not finished.
 *
 * @param isSmall whether the cluster runs the small component of this lab
 * @param isBrief the caller has said already that the solution stands in
 * @param isWholeRaft whether etcd runs on the Raft of step 1.15
 */
export function standIns(
  mine: string | undefined,
  isSmall: (lab: number) => boolean = () => false,
  root = repositoryRoot,
  isBrief = false,
  isWholeRaft = false,
): string[] {
  const own = parseMine(mine, root)
  if (own.length === 0) return []
  return readCatalog(root).flatMap((lab) => {
    if (!own.includes(lab.number)) return []
    const about = `Lab ${lab.number} (${lab.title})`
    const small = smallSteps(lab)
    const wholeRaft = lab.steps.filter((step) => step.whole && !step.small)
    const whole = [...(isSmall(lab.number) ? small : []), ...(isWholeRaft ? wholeRaft : [])]
    const among = isSmall(lab.number) || whole.length > 0 ? whole : courseSteps(lab)
    const steps = unwrittenSteps(root, lab, among)
    const isBegun = readLabParts(root, lab).some(({ step, written }) => written && among.some(({ id }) => id === step))
    const lines: string[] = []
    if (!isBegun && !isBrief) {
      lines.push(`${about}: you have written nothing for this component yet, so the solution runs.`)
    } else if (steps.length > 0 && !isBrief) {
      lines.push(`${about}: the solution stands in for what you have not written in ${namesOf(lab, steps)}.`)
    }
    if (!isSmall(lab.number) && unwrittenSteps(root, lab, small).length < small.length) {
      lines.push(`${about}: your ${small[0]!.files.join()} does not run here. It runs if you start with --small.`)
    }
    return lines
  })
}

function smallSteps(lab: Lab): Step[] {
  return lab.steps.filter(({ small, star }) => small && !star)
}
