/** The students in a grading worksheet of Moodle, whose columns have German names, and their own due dates. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import { readRoster } from './roster.ts'
import { identify } from './students.ts'

const folder = mkdtempSync(join(tmpdir(), 'roster-'))
afterAll(() => rmSync(folder, { recursive: true }))

const SUBMITTED = 'Samstag, 28. Februar 2026, 20:14'
const DUE = 'Dienstag, 3. März 2026, 23:59'
const LATER = 'Sonntag, 8. März 2026, 23:59'
const STATUS = 'Zur Bewertung abgegeben'

/** @param cells those between the address and the grade, by the names of their columns */
function readOnePerson(cells: Readonly<Record<string, string>>) {
  const row = {
    ID: 'Teilnehmer/in1001',
    'Vollständiger Name': 'Jürg Maier',
    'E-Mail-Adresse': 's1001@uni.example',
    ...cells,
    Bewertung: '',
    Bestwertung: '50,00',
    'Bewertung kann geändert werden': 'Ja',
    'Zuletzt geändert (Abgabe)': SUBMITTED,
  }
  const lines = [Object.keys(row), Object.values(row)].map((line) => line.map((cell) => `"${cell}"`).join(','))
  writeFileSync(join(folder, 'sheet.csv'), lines.join('\n'))
  return readRoster(join(folder, 'sheet.csv'))[0]!
}

it('takes two rows with the same ID for one student, and asks if the IDs differ', () => {
  const person = readOnePerson({ Status: STATUS })
  const found = {
    owner: { name: person.name },
    path: '',
    source: '',
    work: undefined,
    files: [],
    unread: [],
    modifiedMs: 0,
  }
  const questionWith = (id: string) => identify(found, { roster: [person, { ...person, id }] })[0]!.question
  expect(questionWith(person.id)).toBeUndefined()
  expect(questionWith('another')).toContain('2 people')
})

const ABOUT_PEOPLE: Record<string, string>[] = [
  {},
  { Telefon: '', Abteilung: '', Institution: '' },
  { Telefon: '030.123456', Abteilung: '', Institution: '' },
  { 'ID-Nummer': '4711', Telefon: '0301.12 34', Mobil: '', Abteilung: '' },
  { Abteilung: 'Informatik', Telefon: '', Mobil: '', Institution: '' },
]

it.each(ABOUT_PEOPLE)('finds the due date after the columns %j', (about) => {
  const dates = { Abgabebeginn: '', Fälligkeitsdatum: DUE, 'Letzte Abgabemöglichkeit': LATER }
  expect(readOnePerson({ ...about, Status: STATUS, ...dates })).toMatchObject({ due: DUE, submitted: SUBMITTED })
})

it.each(ABOUT_PEOPLE)('finds no due date in the columns %j', (about) => {
  expect(readOnePerson({ ...about, Status: STATUS }).due).toBeUndefined()
})

it.each(ABOUT_PEOPLE)('finds an extension that everybody has, after the columns %j', (about) => {
  const Status = `${STATUS} - Verlängerung gewährt bis: ${LATER}`
  const dates = { Abgabebeginn: '', Fälligkeitsdatum: DUE, 'Letzte Abgabemöglichkeit': '' }
  expect(readOnePerson({ ...about, Status, ...dates }).due).toBe(LATER)
})
