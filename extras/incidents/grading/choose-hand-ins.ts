/**
 * Chooses the hand-in that counts for each student and incident, and compares those of the class. What looks copied
 * becomes a question: two students can also find the same repair.
 */
import { createHash } from 'node:crypto'
import { basename, join } from 'node:path'
import type { Lab, Step } from '#course/catalog.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { type Delivery, groupByWork } from '../../../checker/intake/deliveries.ts'
import type { Roster } from '../../../checker/intake/roster.ts'
import { readNote } from '../../../checker/intake/take-in.ts'
import type { Doubt, Student } from '../../../checker/shared/submission.ts'
import { type HandIn, seedOf } from '../hand-in.ts'
import { INCIDENTS } from '../list.ts'
import { readHandIn } from './find-hand-ins.ts'

export interface ChoiceOptions {
  readonly lab: Lab
  readonly roster: Roster
  /** The seed must be the student's id, name, login or address. */
  readonly ownSeeds: boolean
}

/** All that is kept of a hand-in, so that those of a class need not be in memory at once. */
interface Summary extends Pick<HandIn, 'incident' | 'seed'> {
  readonly file: string
  /** Hashes. Two hand-ins that share one look copied. */
  readonly prints: readonly string[]
}

/** One student, or the members of a group. */
interface Team {
  readonly members: readonly Delivery[]
  readonly seeds: readonly number[]
  /** By the id of the step. */
  readonly chosen: ReadonlyMap<string, Summary>
  /** A sentence for each file that is no hand-in. */
  readonly unread: readonly string[]
}

const MAX_NAMED = 5

/** Returns the deliveries with one file for each incident, under the incident's id. */
export function chooseHandIns(deliveries: readonly Delivery[], options: ChoiceOptions): Delivery[] {
  const { lab } = options
  const teams = groupByWork(deliveries).map((members) => readTeam(members, options))
  const narrowed = new Map<Delivery, Delivery>()
  for (const team of teams) {
    const others = teams.filter((other) => other !== team)
    const files = new Map([...team.chosen.values()].map(({ incident, file }) => [incident, file]))
    const doubts = lab.steps.flatMap((step) => doubtsAbout(step, team, others, options))
    const remarks = [...team.unread, ...lab.steps.flatMap((step) => remarksOnSeed(step, team, others, options.roster))]
    for (const member of team.members) {
      narrowed.set(member, {
        ...member,
        work: member.work && new Map([[lab.name, files]]),
        doubts: [...(member.doubts ?? []), ...doubts],
        remarks: [...(member.remarks ?? []), ...remarks],
      })
    }
  }
  return deliveries.map((delivery) => narrowed.get(delivery)!)
}

function readTeam(members: readonly Delivery[], { lab, roster, ownSeeds }: ChoiceOptions): Team {
  const seeds = members.flatMap(({ student }) => seedsOf(student, roster))
  const summaries: Summary[] = []
  const unread: string[] = []
  for (const file of members[0]!.work?.get(lab.name)?.values() ?? []) {
    const handIn = readHandIn(file)
    if (typeof handIn === 'string') unread.push(`${basename(file)} is no hand-in: ${handIn}`)
    else if (!INCIDENTS.some(({ id }) => id === handIn.incident)) {
      unread.push(`${basename(file)} is for an incident that this version of the kit does not have`)
    } else summaries.push({ file, incident: handIn.incident, seed: handIn.seed, prints: printsOf(handIn) })
  }
  const chosen = new Map<string, Summary>()
  for (const step of lab.steps) {
    const own = summaries.filter(({ incident }) => step.files.includes(incident))
    // A student may have played again with another seed.
    const summary = own.find(({ seed }) => ownSeeds && seeds.includes(seed)) ?? own[0]
    if (summary) chosen.set(step.id, summary)
  }
  return { members, seeds, chosen, unread }
}

function doubtsAbout({ id: step }: Step, team: Team, others: readonly Team[], { ownSeeds }: ChoiceOptions): Doubt[] {
  const doubts = team.unread.slice(0, 1).map((text): Doubt => ({ step, text, onlyIf: 'failed' }))
  const own = team.chosen.get(step)
  if (!own) return doubts
  if (ownSeeds && !team.seeds.includes(own.seed))
    doubts.push({ step, text: `The seed is not that of ${idsOf([team])}` })
  const alike = others.filter(({ chosen }) => {
    const other = chosen.get(step)
    return other && other.seed !== own.seed && other.prints.some((print) => own.prints.includes(print))
  })
  if (alike.length > 0) {
    const text = `The hand-in of ${idsOf(alike)} has the same moves or code, with another seed`
    doubts.push({ step, text, onlyIf: 'passed' })
  }
  return doubts
}

function remarksOnSeed({ id: step, title }: Step, team: Team, others: readonly Team[], roster: Roster): string[] {
  const seed = team.chosen.get(step)?.seed
  if (seed === undefined || team.seeds.includes(seed)) return []
  const people = [...roster, ...others.flatMap(({ members }) => members.map(({ student }) => student))]
  const owner = people.find((person) => seedsOf(person, roster).includes(seed))
  if (owner) return [`"${title}" was played with the seed of ${owner.id}`]
  const sharing = others.filter(({ chosen }) => chosen.get(step)?.seed === seed)
  // If all have the same seed, the instructor has chosen it.
  const isCommon = others.length > 1 && others.every(({ chosen }) => (chosen.get(step)?.seed ?? seed) === seed)
  return sharing.length > 0 && !isCommon ? [`"${title}" has the same seed as the hand-in of ${idsOf(sharing)}`] : []
}

/** Waits do not count. Neither does code alone that is the solution again: all who undo the bug have it. */
function printsOf({ moves, code = {} }: HandIn): string[] {
  const acts = moves.filter((move) => move?.type !== 'wait')
  const squeeze = (text = '') => text.replace(/\s/g, '')
  const files = Object.entries(code)
    .map(([path, text]) => [path, squeeze(text)] as const)
    .sort()
  const isOwnCode = files.some(([path, text]) => text !== squeeze(readNote(join(repositoryRoot, 'solutions', path))))
  const parts = [acts.length > 0 && acts, isOwnCode && files, files.length > 0 && { acts, files }]
  return parts.filter(Boolean).map((part) => createHash('sha256').update(JSON.stringify(part)).digest('hex'))
}

function seedsOf({ id, name }: Pick<Student, 'id' | 'name'>, roster: Roster): number[] {
  return [id, name, ...(roster.find((person) => person.id === id)?.keys ?? [])].map(seedOf)
}

function idsOf(teams: readonly Team[]): string {
  const ids = teams.flatMap(({ members }) => members.map(({ student }) => student.id))
  const more = ids.length > MAX_NAMED ? ` and ${ids.length - MAX_NAMED} more` : ''
  return `${ids.slice(0, MAX_NAMED).join(', ')}${more}`
}
