/** A setup file that skips the rest of a file after its first failure, which is enough to catch a mutant. */
import { beforeEach, onTestFailed } from 'vitest'

let failed = false

beforeEach(({ skip }) => {
  skip(failed, 'an earlier test has failed')
  onTestFailed(() => {
    failed = true
  })
})
