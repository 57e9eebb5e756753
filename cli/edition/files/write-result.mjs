/**
 * Prints the result for Gradescope: the checker's, or the student's previous score if the checker has written none. It
 * imports only modules of Node, so it also works if the kit's packages are damaged.
 *
 * `write-result.mjs METADATA GRADED REFUSAL`: any of these files may be missing.
 *
 * https://gradescope-autograders.readthedocs.io/en/latest/submission_metadata/
 */
import { existsSync, readFileSync } from 'node:fs'

const [metadataFile = '', gradedFile = '', refusalFile = ''] = process.argv.slice(2)
const graded = readJson(gradedFile)
console.log(JSON.stringify(typeof graded?.score === 'number' ? graded : resultOfFailure()))

function resultOfFailure() {
  const score = previousScore()
  const cause = existsSync(refusalFile)
    ? `This submission was not graded. ${readFileSync(refusalFile, 'utf8').trim()}`
    : 'This submission was not graded, because the autograder has failed.'
  const kept = score === undefined ? '' : ` You keep the ${score} points of your previous submission.`
  const output = `${cause}${kept} Submit again, and tell your teacher if this happens again.`
  return { score: score ?? 0, output, output_format: 'text' }
}

/** A run that ended without a result has no score of its own. */
function previousScore() {
  /** @type {{ submission_time: string, score?: number | string | null, autograder_error?: boolean }[]} */
  const previous = readJson(metadataFile)?.previous_submissions ?? []
  const scored = previous.filter((each) => !each.autograder_error && Number.isFinite(Number(each.score ?? undefined)))
  const last = scored.sort((a, b) => Date.parse(a.submission_time) - Date.parse(b.submission_time)).at(-1)
  return last && Number(last.score)
}

/** @param {string} file */
function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}
