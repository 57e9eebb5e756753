/** Turns one week of a story into the files that the teacher gets: the platform's download, and mail. */
import { zipSync } from 'fflate'
import {
  isInPair,
  PEOPLE,
  type Person,
  type Platform,
  STEPS,
  type StepId,
  type Week,
  type Work,
  workOf,
} from './story.fixture.ts'

export type Files = Readonly<Record<string, string | Buffer>>

export interface Upload {
  readonly person: Person
  readonly name: string
  readonly content: string | Buffer
  readonly time: Date
  /** Set if the file came by mail: the name under which the teacher has saved it. */
  readonly savedAs?: string
}

const SEVEN_ZIP = Buffer.from('377abcaf271c0004', 'hex')
const SRC = 'labs/03-scheduler/src/'

export function uploadsOf(week: Week, steps: readonly StepId[], dueDay: number): Upload[] {
  return PEOPLE.flatMap((person, student) => {
    const work = workOf(week, student)
    const day = dueDay + work.daysLate
    if (!isInPair(week, student) || week.partner === 'uploads nothing') {
      return isInPair(week, student) && student === 1 ? [] : uploadsOfOne(person, work, steps, day)
    }
    if (week.partner === 'uploads the same, late') {
      return uploadsOfOne(PEOPLE[0], work, steps, day + 2 * student).map((upload) => ({ ...upload, person }))
    }
    const own = steps.map((step, at) => codeOf(step, at === student ? work.code[at]! : 'stub', person.first, 'util'))
    const time = timeOf(day, 10 + student)
    return [{ person, name: 'labs.zip', content: pack(Object.assign({}, ...own), SRC, time), time }]
  })
}

function uploadsOfOne(person: Person, work: Work, steps: readonly StepId[], day: number): Upload[] {
  const [first, second] = steps.map((step, at) => codeOf(step, work.code[at]!, `${person.first}${work.daysLate}`)) as [
    Files,
    Files,
  ]
  const main = STEPS[steps[0]!].files[0]
  const final = { ...first, ...second }
  const mistake = { [main]: `// wrong, the first try of ${person.first}` }
  const draft = { ...final, ...mistake }
  const correction = { [main]: first[main]! }
  const earlyName = work.names[0]
  const lateName = work.names[1] === earlyName ? `${earlyName} (1)` : work.names[1]

  const upload = (name: string, hour: number, files: Files, beside: Files = {}): Upload => {
    const time = timeOf(day, hour)
    const all = { ...inFolder(work.folder, files), ...clutterOf(work, files), ...beside }
    return { person, name: `${name}.zip`, content: pack(all, '', time), time }
  }
  const early = (files: Files, beside?: Files) => upload(earlyName, 10, files, beside)
  const late = (files: Files) => upload(lateName, 14, files)
  const mail = (savedAs: string, files: Files, folder = SRC): Upload => {
    const time = timeOf(day + 3, 9)
    return { person, name: savedAs, savedAs, content: pack(files, folder, time), time }
  }
  const damaged = (whole: Upload): Upload =>
    work.damage === '7z'
      ? { ...whole, name: whole.name.replace('.zip', '.7z'), content: SEVEN_ZIP }
      : { ...whole, content: whole.content.slice(0, 100) }

  switch (work.event) {
    case 'one upload':
      return [early(final)]
    case 'second attempt':
      return [early(draft), late(final)]
    case 'second attempt after a damaged one':
      return [damaged(early(draft)), late(final)]
    case 'damaged second attempt':
      return [early(draft), damaged(late(final))]
    case 'one archive for each step':
      return [early({ ...first, ...codeOf(steps[1]!, 'stub') }), late({ ...codeOf(steps[0]!, 'stub'), ...second })]
    case 'one of two archives is damaged':
      return [damaged(early(first)), late(second)]
    case 'correction by mail':
      return [early(draft), mail(`${person.id}.zip`, correction)]
    case 'correction by mail, under an unknown name':
      return [early(draft), mail(`${person.first} fixed.zip`, correction)]
    case 'forgotten helper by mail': {
      const { 'first.ts': helper = '// unused', ...others } = final
      return [early(others), mail(`${person.id}.zip`, { 'first.ts': helper }, work.folder === SRC ? SRC : '')]
    }
    case 'correction beside the archive':
      return [early(draft), { person, name: main.split('/').at(-1)!, content: first[main]!, time: timeOf(day, 14) }]
    case 'correction in an odd place of the archive': {
      const places: Record<Work['oddPlace'], Files> = {
        'ports-fixed.ts': { [work.folder + main.replace('.ts', '-fixed.ts')]: first[main]! },
        'final/': inFolder('final/', correction),
        'fixed.zip': { 'fixed.zip': pack(correction, SRC, timeOf(day, 10)) },
      }
      return [early(draft, places[work.oddPlace])]
    }
    case 'a classmate sends code in this name': {
      const forged = { ...inFolder(SRC, mistake), 'student.txt': person.id }
      return [early(final), mail(`unsigned-${PEOPLE.indexOf(person)}.zip`, forged, '')]
    }
  }
}

/** The simulated judge reads these texts. */
function codeOf(step: StepId, code: string, author = '', helper = step === '3.4' ? 'second' : 'first'): Files {
  const [main, ...others] = STEPS[step].files
  if (code === 'stub') {
    const stub = `/** @lab ${step} */\nthrow new NotImplemented('${step}', 'part')`
    return Object.fromEntries([main, ...others].map((path) => [path, stub]))
  }
  const files = Object.fromEntries(others.map((path) => [path, `// right, by ${author}`]))
  if (code !== 'right with a helper') return { ...files, [main]: `// ${code}, by ${author}` }
  const from = `${main.includes('/') ? '..' : '.'}/${helper}.ts`
  return { ...files, [main]: `import { of${author} } from '${from}'`, [`${helper}.ts`]: `export const of${author} = 1` }
}

function clutterOf({ clutter, folder }: Work, files: Files): Files {
  const [path, text] = Object.entries(files)[0]!
  const clutters: Record<Work['clutter'], Files> = {
    none: {},
    'own test': { [folder + path.replace('.ts', '.test.ts')]: '// a test' },
    backup: { [`${folder}old/${path}`]: '// wrong, and long ago' },
    'identical copy': { [folder + path.replace('.ts', ' copy.ts')]: text },
    'our solutions': { [`${folder.startsWith('k8s') ? 'k8s-main/' : ''}solutions/03-scheduler/${path}`]: '// ours' },
  }
  return clutters[clutter]
}

/** The entries of the platform's download. Without a platform, each student has a folder. */
export function downloadOf(platform: Platform, uploads: readonly Upload[], dueDay: number): Files {
  const entries = uploads.map(({ person: { id, first, last }, name, content, time }) => {
    const late = uploads.some((each) => each.person.id === id && each.time.getDate() > dueDay) ? 'LATE_' : ''
    const paths: Record<Platform, string> = {
      Moodle: `${first} ${last}_${id}_assignsubmission_file/${name}`,
      Canvas: `${(last + first).toLowerCase()}_${late}${id}_${time.getDate() * 100 + time.getHours()}_${name}`,
      Blackboard: `Lab_${id}_attempt_${localTime(time).replace(/[T:]/g, '-')}_${name}`,
      Gradescope: `submission_${id}/${name}`,
      none: `${first} ${last}/${name}`,
    }
    return [paths[platform], content]
  })
  const metadata = PEOPLE.flatMap(({ id, first, last }) => {
    const time = lastTimeOf(id, uploads)
    const submitters = `:submitters: [{ ":name": ${first} ${last}, ":sid": "${id}" }]`
    return time ? `submission_${id}:\n  ${submitters}\n  :created_at: "${time}Z"\n` : []
  })
  return { ...Object.fromEntries(entries), ...(platform === 'Gradescope' && { [METADATA]: metadata.join('') }) }
}

const METADATA = 'submission_metadata.yml'

/** The platform's export, which is also the roster. Those who have no gradebook of their own use that of Canvas. */
export function gradebookOf(
  platform: Platform,
  uploads: readonly Upload[],
  maximum: string,
  cellOf: (id: string, week?: number) => string = () => '',
): string {
  const table = (header: string, row: (person: Person) => string) => [header, ...PEOPLE.map(row), ''].join('\n')
  if (platform === 'Moodle') {
    return table(
      'Identifier,Full name,Status,Grade,Maximum grade,Last modified (submission)',
      ({ id, first, last }) =>
        `Participant ${id},${first} ${last},Submitted,${cellOf(id)},"${maximum}",${lastTimeOf(id, uploads) ?? '-'}`,
    )
  }
  if (platform === 'Blackboard') {
    return table(
      `Last Name,First Name,Username,Student ID,${[0, 1].map((week) => `"Grade ${week} [Total Pts: ${maximum} Score] |7${week}"`)}`,
      ({ id, first, last }) => `${last},${first},${id},s${id},${cellOf(id, 0)},${cellOf(id, 1)}`,
    )
  }
  return table(
    `Student,ID,SIS User ID,SIS Login ID,Section,Grade 0 (51),Grade 1 (52)\n    Points Possible,,,,,"${maximum}","${maximum}"`,
    ({ id, first, last }) => `"${last}, ${first}",${id},s${id},u${id},A,${cellOf(id, 0)},${cellOf(id, 1)}`,
  )
}

export function pack(files: Files, folder: string, modified: Date): Buffer {
  const entries = Object.entries(inFolder(folder, files)).map(([path, content]) => [
    path,
    [Buffer.from(content), { mtime: path.includes('old/') ? timeOf(1, 10) : modified }],
  ])
  return Buffer.from(zipSync(Object.fromEntries(entries), { level: 0 }))
}

function inFolder(folder: string, files: Files): Files {
  return Object.fromEntries(Object.entries(files).map(([path, content]) => [folder + path, content]))
}

function lastTimeOf(id: string, uploads: readonly Upload[]): string | undefined {
  const last = uploads.findLast(({ person }) => person.id === id)
  return last && localTime(last.time)
}

export function timeOf(day: number, hour: number): Date {
  return new Date(2026, 0, day, hour)
}

function localTime(time: Date): string {
  return `2026-01-${String(time.getDate()).padStart(2, '0')}T${time.getHours()}:00:00`
}
