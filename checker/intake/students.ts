/**
 * Finds the students of a submission: one, or the members of a group. Every result is stored under a stable id: the one
 * in the download of the course platform, the one that the roster has for the name, or the one that the submission
 * gives itself. Otherwise, the name is the id.
 *
 * A wrong guess would give one student the points of another. So a submission that matches no student, or two, keeps
 * its own name, and the instructor is asked. The answer, `owners` in the decisions, comes before all rules here.
 */

import { basename } from 'node:path'
import type { Decisions } from '../shared/decisions.ts'
import type { Owner, Student } from '../shared/submission.ts'
import { withoutExtension } from './copy-names.ts'
import { claimedName, isUnnamed, nameOf } from './download-names.ts'
import type { FoundSubmission } from './found-submission.ts'
import { canvasReadings, isFromMoodle } from './owners.ts'
import type { StoredId } from './path-names.ts'
import { readTime } from './platform-time.ts'
import { keyOf, mentions, type Person, type Roster, slugOf } from './roster.ts'

export interface Course extends Pick<Decisions, 'owners' | 'groups' | 'students'> {
  readonly roster?: Roster | undefined
  /** The name with which repositories begin, if their folder does not tell it. */
  readonly assignment?: string | undefined
  /** True in an autograder, where `my-labs (1).zip` is a second upload of the same student. */
  readonly isOneStudent?: boolean
  /** From the results of earlier runs. */
  readonly stored?: readonly StoredId[] | undefined
}

/** A shorter word, such as the 3 of `lab-3`, says nothing about a person. */
const MIN_WORD_LENGTH = 3

/** The reason for a missing match. */
type Doubt = { readonly doubt: string }

/**
 * The students who have handed it in come first, and then their partners.
 *
 * @param namesakeId its own id, if other submissions have the same name and may be those of other people
 */
export function identify(found: FoundSubmission, course: Course, namesakeId?: string): Student[] {
  const { roster = [], groups = [] } = course
  const owner = likeliestReading(found.owner, roster)
  const keys = namesakeId ? [namesakeId] : [`${owner.name}_${owner.id}`, owner.id, nameOf(owner)]
  // A name inside an archive can be forged, but its path cannot.
  const byPath = byDecision(owner, [found.source], course)
  const matched =
    byPath ??
    byDecision(owner, keys, course) ??
    (namesakeId ? [namesake(found, namesakeId)] : byRules({ ...found, owner }, course))
  const isClaimed = found.claimed && !byPath && !namesakeId
  const students = matched.map((student): Student => (isClaimed ? { ...student, claimed: true } : student))
  const partners = students.flatMap(({ id, question, submitted, late, claimed, due: sendersDue }) => {
    const group = question ? [] : (groups.find((members) => members.includes(id)) ?? [])
    const shared = { ...(submitted && { submitted }), ...(late && { late }), ...(claimed && { claimed }) }
    return group.map((partner): Student => {
      const { name, due: ownDue } = withId(roster, partner)
      // Work that is on time for the member who has handed it in is on time for all.
      const due = (readTime(sendersDue ?? '') ?? 0) > (readTime(ownDue ?? '') ?? 0) ? sendersDue : ownDue
      return { id: partner, name, ...(due && { due }), ...shared }
    })
  })
  return [...students, ...partners].filter(({ id }, at, all) => all.findIndex((each) => each.id === id) === at)
}

/**
 * A folder with a group's name may be a team's work, or hold what a tutor has collected. If the uploads in it name
 * different students, each gets an owner of its own, about whom the instructor is asked.
 */
export function splitTutorials(all: readonly FoundSubmission[], course: Course): FoundSubmission[] {
  const { roster = [] } = course
  const inner = new Map<FoundSubmission, { owner: Owner; id: string }>()
  for (const found of all) {
    const [first] = found.owner.id === undefined ? identify(found, course) : []
    if (first?.group === undefined || first.decidedAs !== undefined) continue
    const parts = found.source.split('/').map(withoutExtension)
    const name = parts[parts.lastIndexOf(found.owner.name) + 1] ?? ''
    const person = personWith(roster, [nameOf({ name })])
    if ('id' in person) inner.set(found, { owner: { name: `${found.owner.name}/${name}` }, id: person.id })
  }
  return all.map((found) => {
    const own = inner.get(found)
    if (!own || ![...inner].some(([other, { id }]) => other.owner === found.owner && id !== own.id)) return found
    const doubt =
      `"${found.owner.name}" is a group on the roster, but the uploads in it name different students. If the groups ` +
      'are tutorials, delete their column from the roster, and put all uploads into one folder. If it is a team, name its members under owners'
    return { ...found, owner: own.owner, doubt }
  })
}

/** True if the roster or the decisions have a student or a group of this name. */
export function isKnown(name: string, { roster = [], owners, students, groups = [] }: Course): boolean {
  const plain = nameOf({ name })
  const isDecided = [owners, students].some((each) => each && Object.hasOwn(each, plain))
  return isDecided || groups.flat().includes(plain) || Array.isArray(byFolder(roster, plain))
}

/** Returns a function that tells if an upload without an owner, such as `ann-fixed.zip`, may be a student's. */
export function mayBelongTo(found: FoundSubmission, { roster = [] }: Course): (student: Student) => boolean {
  const { owner, path } = found
  const names = [owner.name, claimedName(found) ?? '', owner.id === undefined ? basename(path) : '']
  const words = new Set(names.flatMap(wordsOf))
  return ({ id, name }) => {
    const own = wordsOf(name)
    // The platform may have another student with the same first or last name.
    if (owner.id !== undefined) return own.length > 0 && own.every((word) => slugOf(owner.name).includes(word))
    const login = roster.find((person) => person.id === id)?.login ?? ''
    const known = [...own, own.join(''), own.toReversed().join(''), slugOf(id), slugOf(login)]
    return known.some((word) => word.length >= MIN_WORD_LENGTH && words.has(word))
  }
}

function wordsOf(name: string): string[] {
  return name
    .split(/[^\p{L}\p{M}\p{N}]+/u)
    .map(slugOf)
    .filter(Boolean)
}

/** A name from Canvas may have several numbers that could be the id. The roster tells which one is. */
function likeliestReading(owner: Owner, roster: Roster): Owner {
  const readings = isFromMoodle(owner) ? [] : canvasReadings(owner.entry ?? '').flatMap(({ owners }) => owners)
  const fits = ({ id, name }: Owner) =>
    roster.some(
      (person) =>
        person.id === id &&
        (mentions(name, person.name) || person.groups.some((each) => slugOf(each) === slugOf(name))),
    )
  return readings.find(fits) ?? owner
}

function namesake(found: FoundSubmission, id: string): Student {
  const name = claimedName(found) ?? (isUnnamed(found) ? undefined : found.owner.name)
  const doubt = name ? `several submissions have the name "${name}"` : 'the file does not name its student'
  return { id, name: name ?? id, question: doubt }
}

/** @param keys those by which the decisions may name the submission */
function byDecision(owner: Owner, keys: readonly (string | undefined)[], course: Course): Student[] | undefined {
  const { owners = {}, roster = [] } = course
  const decidedAs = keys.find((key) => key !== undefined && Object.hasOwn(owners, key))
  if (decidedAs === undefined) return undefined
  const ids = owners[decidedAs]!
  return ids.map((id) => ({ ...owner, ...withId(roster, id), decidedAs, ...(ids.length > 1 && { group: owner.name }) }))
}

function byRules(found: FoundSubmission, { roster = [], assignment = found.assignment }: Course): Student[] {
  const { owner } = found
  const ownId = claimedName(found)
  if (owner.id !== undefined) return byPlatformId({ ...owner, id: owner.id }, roster)
  const name = nameOf(owner)
  if (found.doubt) return [{ id: name, name, question: found.doubt }]
  const isRepository = assignment !== undefined && name.startsWith(`${assignment}-`)
  const known = isRepository ? byRepository(roster, name.slice(assignment.length + 1)) : byFolder(roster, name)
  if (Array.isArray(known)) return known
  // Only if the name has no match, so that nobody can take the row of another.
  const claimant = ownId === undefined ? undefined : personWith(roster, [ownId])
  if (claimant && 'id' in claimant) return [{ ...studentOf(claimant), claimed: true }]
  if (ownId && roster.length === 0 && isUnnamed(found)) return [{ id: ownId, name: ownId, claimed: true }]
  return [{ id: name, name, ...(roster.length > 0 && { question: known.doubt }) }]
}

/** For a group, Moodle writes the group's name and id, and Canvas the group's name and the id of one member. */
function byPlatformId(owner: Student, roster: Roster): Student[] {
  if (roster.length === 0) return [owner]
  const known = roster.find(({ id }) => id === owner.id) ?? personWith(roster, [owner.id, owner.name])
  const isSamePerson = 'id' in known && keyOf(known.name) === keyOf(owner.name)
  const members = isSamePerson ? undefined : membersOf(roster, owner.name)
  if (Array.isArray(members)) return members.map((member) => ({ ...owner, ...member }))
  // An id in doubt, such as that of a Moodle group, must not take the row of the student who has it.
  const isTaken = isFromMoodle(owner) || roster.some(({ id }) => id === owner.id)
  const unknown = (question: string) => [{ ...owner, id: isTaken ? `${owner.name}_${owner.id}` : owner.id, question }]
  if (members) return unknown(members.doubt)
  if (!('id' in known)) return unknown(known.doubt)
  if (isFromMoodle(owner) && known.isParticipant && known.id !== owner.id) {
    return unknown(`${known.name} is participant ${known.id} in the worksheet, which may be that of another assignment`)
  }
  const student = { ...owner, ...studentOf(known) }
  if (!owner.entry || known.name === known.id || mentions(owner.name, known.name)) return [student]
  if (isFromMoodle(owner)) return unknown(`${owner.id} is ${known.name} on the roster. "${owner.name}" may be a group`)
  // The roster may be from another platform, where the same number is somebody else's.
  const other = roster.find(({ name }) => name.split(/[\s,]+/).every((word) => mentions(owner.name, word)))
  if (other) return unknown(`${owner.id} is ${known.name} on the roster, but the name is that of ${other.name}`)
  // Canvas leaves out letters that are not Latin.
  if (!/[a-z]/i.test(known.name)) return [student]
  return [{ ...student, assumption: `handed in as "${owner.name}". If this is a group, name its members under owners` }]
}

/** @param suffix what follows the assignment's name: an account or a team */
function byRepository(roster: Roster, suffix: string): Student[] | Doubt {
  const exact = (name: string) => {
    const person = roster.find(({ login }) => login === name.toLowerCase())
    const members = membersOf(roster, name)
    if (person && members) return { doubt: `"${name}" is the name of an account and of a group` }
    return person ? [studentOf(person)] : members
  }
  // GitHub adds a number if a repository of that name exists. But the number may belong to an account that the roster
  // lacks.
  const first = roster.every(({ login }) => login) ? /^(.+)-\d$/.exec(suffix)?.[1] : undefined
  const second = first === undefined ? undefined : exact(first)
  const assumption = `"${suffix}" is taken for a second repository of "${first}"`
  const advice = roster.some(({ login }) => login) ? '' : '. Add a column "github" with the accounts to the roster'
  return (
    exact(suffix) ??
    (Array.isArray(second) ? second.map((student) => ({ ...student, assumption })) : undefined) ?? {
      doubt: `no match on the roster for the GitHub account "${suffix}"${advice}`,
    }
  )
}

function byFolder(roster: Roster, name: string): Student[] | Doubt {
  const person = personWith(roster, [name])
  return 'id' in person ? [studentOf(person)] : (membersOf(roster, name) ?? person)
}

/** Undefined if no group has this name. */
function membersOf(roster: Roster, name: string): Student[] | Doubt | undefined {
  const all = [...new Set(roster.flatMap(({ groups }) => groups))]
  const fitting = all.includes(name) ? [name] : all.filter((group) => slugOf(group) === (slugOf(name) || undefined))
  const [group] = fitting
  if (group === undefined) return undefined
  if (fitting.length > 1) return { doubt: `${fitting.length} groups on the roster match "${name}"` }
  return roster.filter(({ groups }) => groups.includes(group)).map((person) => ({ ...studentOf(person), group }))
}

/** @param texts the first that somebody has decides */
function personWith(roster: Roster, texts: readonly string[]): Person | Doubt {
  for (const text of texts) {
    const fitting = roster.filter((person) => person.keys.includes(keyOf(text)))
    // A student who is in two sections has two rows.
    const { size } = new Set(fitting.map(({ id }) => id))
    if (size === 1) return fitting[0]!
    if (size > 1) return { doubt: `${size} people on the roster match "${text}"` }
  }
  const [text = ''] = texts
  const ending = roster.filter(({ login }) => login && text.toLowerCase().endsWith(`-${login}`))
  // `lab-6-ann-lee` may be the repository of `lee`, or of `ann-lee`, who may not be in the roster.
  if (ending.length === 1 && roster.every(({ login }) => login)) return ending[0]!
  const guess = ending.length > 0 ? '. If this is a repository, name the assignment with --assignment' : ''
  return { doubt: `no match on the roster for "${text}"${guess}` }
}

function withId(roster: Roster, id: string): Student {
  const person = roster.find((each) => each.id === id)
  return person ? studentOf(person) : { id, name: id }
}

function studentOf({ id, name, submitted, due }: Person): Student {
  return { id, name, ...(submitted && { submitted }), ...(due && { due }) }
}
