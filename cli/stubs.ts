/**
 * `npm run stubs -- [3 4] [--check] [--force]`: updates everything that is generated from the solutions: the stubs of
 * the labs, the code and figures in their guides, the hours in `lab.yaml`, and the tables of steps in
 * the pages for teachers. If package.json has a `homepage`, the README gets a link to it.
 *
 * `--check` only says what would change. `--force` overwrites edited stubs too, and keeps a copy of them.
 * If something cannot be generated, no file changes.
 *
 * `npm run stubs -- --record probes` first records the runs of that chapter's figures with switches again, and prints
 * their outcomes. This takes a minute or two for each chapter. `--record all` records all five.
 */

import { parseArgs } from 'node:util'
import { type AddedText, outdatedTexts } from '#authoring/gate/generated-texts.ts'
import { readCourse } from '#authoring/gate/read-course.ts'
import { fileInLastPart } from '#course/guides/reading-path.ts'
import { runStubs, type StubsRequest } from '#course/stubs/command.ts'
import { labNames } from '#course/stubs/stub-tree.ts'
import { recordingFile } from '#course/switches/blocks.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { writeFiles } from '#kit/system/file-tree.ts'
import { UsageError } from '#terminal/usage-error.ts'
import { loadAddOns } from './launch/add-ons.ts'

export async function main(args: string[]): Promise<number> {
  const { values, positionals } = parseArgs({
    args,
    allowPositionals: true,
    options: {
      check: { type: 'boolean', default: false },
      force: { type: 'boolean', default: false },
      record: { type: 'string' },
    },
  })
  const known = labNames(repositoryRoot).map((name) => Number(name.slice(0, 2)))
  const labs = positionals.map(Number)
  const unknown = positionals.find((_, index) => !known.includes(labs[index]!))
  if (unknown) throw new UsageError(`There is no lab "${unknown}". Labs are ${known.join(', ')}.`)
  if (values.record !== undefined) {
    if (values.check || labs.length > 0) throw new UsageError('Use --record without --check, and without a lab.')
    await recordChapters(values.record)
  }

  const { ok, lines } = await generateAll(repositoryRoot, { labs, check: values.check, force: values.force })
  for (const line of lines) console.log(line)
  if (!ok && values.check) console.log('Run `npm run stubs` and commit what it writes.')
  return ok ? 0 : 1
}

async function recordChapters(wanted: string): Promise<void> {
  // Only this flag needs the simulation, which is slow to load.
  const { record, STORIES } = await import('#authoring/switches/record.ts')
  const chosen = Object.entries(STORIES).filter(([id]) => wanted === 'all' || id === wanted)
  if (chosen.length === 0) {
    throw new UsageError(`There is no chapter "${wanted}" to record. Name ${Object.keys(STORIES).join(', ')} or all.`)
  }
  for (const [id, story] of chosen) {
    const text = await record(story, (key, run) => console.log(`${run.meetsGoal ? '✔' : '✖'} ${key}: ${run.outcome}`))
    writeFiles(repositoryRoot, new Map([[recordingFile(fileInLastPart(id)), text]]))
  }
}

/** Generates all texts before it writes the first file. Returns the lines to print, and whether all is well. */
export async function generateAll(root: string, request: StubsRequest): Promise<{ ok: boolean; lines: string[] }> {
  const added = await loadAddOns<AddedText>('generatedText')
  const texts = await outdatedTexts(readCourse(root), { labs: request.labs, withFigures: true, added })
  const stubs = runStubs(root, request)
  if (!request.check) writeFiles(root, texts)
  const lines = [...texts.keys()].map((path) => (request.check ? `outdated: ${path}` : `${path}: brought up to date`))
  return { ok: stubs.ok && (!request.check || texts.size === 0), lines: [...lines, ...stubs.lines] }
}
