/** A Docker engine that is stuck gives no error: it just does not answer. So each wait for it has a limit. */

const ADVICE = 'The Docker engine may be stuck or overloaded. Restart it, and try again.'

export class TimeLimitError extends Error {
  override readonly name = 'TimeLimitError'
}

/**
 * Rejects with a `TimeLimitError` if the work takes too long. The work is not stopped: that is up to the caller.
 *
 * @param failure the beginning of the error's sentence: "The container x did not start"
 */
export async function withinLimit<T>(work: Promise<T>, limitMs: number, failure: string, advice = ADVICE): Promise<T> {
  let timer: NodeJS.Timeout | undefined
  const tooLate = new Promise<never>((_, reject) => {
    timer = setTimeout(
      () => reject(new TimeLimitError(`${failure} within ${limitMs / 1000} seconds. ${advice}`.trim())),
      limitMs,
    )
  })
  try {
    return await Promise.race([work, tooLate])
  } finally {
    clearTimeout(timer)
  }
}
