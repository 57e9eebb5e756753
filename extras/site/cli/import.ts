/**
 * `npm run import my-labs.zip`: imports the work that you have downloaded from the course's site: your code, the shop's
 * manifest, and your record of the lessons. If your browser has unpacked the download, name that folder.
 *
 * The command merges the download with your work in this folder, and keeps a copy of each file that it changes. A
 * function that you have written is never replaced by an unwritten one, and a chapter's file is not replaced by one
 * from an earlier lesson. With `-- --replace`, the downloaded files replace yours without being merged.
 *
 * Exit code: 0 if all of the course's files in the download could be read, 1 if not, 2 for a mistake on the command
 * line.
 */

import { existsSync, readFileSync, statSync } from 'node:fs'
import { basename, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { readExports } from '#course/migrate/homes.ts'
import { findBeginning } from '#course/migrate/released-stubs.ts'
import { keepNotes, readNotes } from '#course/passes/note-file.ts'
import { backupFolder, generateStubTree, labNames } from '#course/stubs/stub-tree.ts'
import { fromEditable, toEditable } from '#kit/editable-text.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles, writeFiles } from '#kit/system/file-tree.ts'
import { RECORD_FILE } from '#lessons/engine/record.ts'
import { importRecords, readRecords } from '#lessons/engine/record-file.ts'
import { printable } from '#terminal/layout.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { SHOP_MANIFEST } from '../../../kit/examples/shop/releases.ts'
import { type Texts, textsOfLab } from '../course-data/lab-data.ts'
import { readChapterFiles } from '../lessons/chapter-files.ts'
import { mergeWork } from '../saved-work/incoming-work.ts'
import { run as migrate } from '../saved-work/migrate-work.ts'
import { NOT_OURS, notedSteps, readFiles } from '../saved-work/read-files.ts'

const MAX_LISTED_FILES = 10

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({ args, allowPositionals: true, options: { replace: { type: 'boolean' } } })
  if (positionals.length !== 1) throw new UsageError('Name one download: npm run import my-labs.zip')
  const stubs = readStubs()
  const known = [...Object.keys(stubs), SHOP_MANIFEST, RECORD_FILE]
  const { texts, record, passes, skipped } = await readFiles(filesAt(positionals[0]!, known), known, [], (bytes) =>
    toEditable(Buffer.from(bytes)),
  )

  const own = {
    texts: ownTexts(Object.keys(texts)),
    records: readRecords(root),
    passedSteps: labNames(root).flatMap((lab) => readNotes(root, lab).map(({ step }) => step)),
  }
  const { taken, refused, notes } = values.replace
    ? { taken: texts, refused: [], notes: [] }
    : await mergeWork(
        own,
        { texts, records: record?.lessons, passedSteps: notedSteps(passes) },
        {
          stubs,
          beginnings: findBeginnings(texts, stubs),
          exports: [...readExports(root)],
          chapters: readChapterFiles(root),
          migrate,
        },
      )
  const changed = Object.entries(taken).filter(([path, text]) => text !== own.texts[path])
  const replaced = changed.map(([path]) => path).filter((path) => path in own.texts && own.texts[path] !== stubs[path])
  const copies = backupFolder(root, 'import', new Date())
  writeFiles(
    join(root, copies),
    replaced.map((path) => [path, readFileSync(join(root, path))]),
  )
  writeFiles(
    root,
    changed.map(([path, text]) => [path, fromEditable(text)]),
  )
  for (const [lab, passNotes] of passes) keepNotes(root, lab, passNotes)
  if (record) importRecords(root, record.lessons, record.name)

  const lines = [
    ...(changed.length === 0 ? ['No file has changed.'] : changed.map(([path]) => `Took ${path}`)),
    ...notes,
    ...(record ? ['Your progress in the lessons is merged.'] : []),
    ...describeSkipped(skipped),
  ]
  if (replaced.length > 0) {
    lines.push(`\nYour own versions are kept in ${copies}/`, `To get them back: npm run import -- --replace ${copies}`)
  }
  if (refused.length > 0)
    lines.push('\nTo replace your files instead of merging them, repeat the command with: -- --replace')
  for (const line of lines) console.log(line.split('\n').map(printable).join('\n'))
  const hasFoundWork = Object.keys(texts).length > 0 || record !== undefined
  return hasFoundWork && skipped.every((each) => each.includes(NOT_OURS)) ? 0 : 1
}

/** A zip of the whole folder `labs` has hundreds of tests and given files, which are only counted. */
function describeSkipped(skipped: readonly string[]): string[] {
  const foreign = skipped.filter((each) => each.includes(NOT_OURS))
  const listed =
    foreign.length > MAX_LISTED_FILES
      ? [
          ...skipped.filter((each) => !foreign.includes(each)),
          `${foreign.length} files that are not your code in a lab's src`,
        ]
      : skipped
  return listed.map((each) => `Not taken: ${each}`)
}

/** A ZIP file, a single file, or a folder: `labs` under any name, or the one around it. */
function filesAt(typed: string, known: readonly string[]): File[] {
  // npm runs a script in the kit's folder, and tells where the command was typed.
  const path = [process.env.INIT_CWD ?? '.', root].map((folder) => resolve(folder, typed)).find(existsSync)
  if (!path) throw new UsageError(`There is no ${typed}. Name the download with its folder: ~/Downloads/my-labs.zip`)
  if (!statSync(path).isDirectory()) return [new File([readFileSync(path)], basename(path))]
  const placesOf = (name: string) => [join(path, name), join(path, name.slice('labs/'.length))]
  const inSrc = labNames(root).flatMap((lab) => {
    const names = placesOf(`labs/${lab}/src`).flatMap((folder) => listFiles(folder))
    return names.map((name) => `labs/${lab}/src/${name}`)
  })
  const files = [...new Set([...known, ...inSrc])].flatMap((name) => {
    const found = placesOf(name).find((place) => statSync(place, { throwIfNoEntry: false })?.isFile())
    return found ? [new File([readFileSync(found)], name)] : []
  })
  if (files.length === 0) throw new UsageError(`${typed} has no file of the labs.`)
  return files
}

function readStubs(): Texts {
  const stubsOf = (lab: string) =>
    [...generateStubTree(root, lab).files].map(([name, text]) => [`labs/${lab}/src/${name}`, text])
  return Object.fromEntries(labNames(root).flatMap(stubsOf))
}

function findBeginnings(texts: Texts, stubs: Texts): Texts {
  const beginningsOf = (lab: string) => {
    const beginning = findBeginning(lab, textsOfLab(texts, lab), textsOfLab(stubs, lab))
    return [...beginning].map(([name, text]) => [`labs/${lab}/src/${name}`, text])
  }
  return Object.fromEntries(labNames(root).flatMap(beginningsOf))
}

function ownTexts(paths: readonly string[]): Texts {
  const present = paths.filter((path) => existsSync(join(root, path)))
  const read = (path: string) => toEditable(readFileSync(join(root, path))).replaceAll('\r\n', '\n')
  return Object.fromEntries(present.map((path) => [path, read(path)]))
}
