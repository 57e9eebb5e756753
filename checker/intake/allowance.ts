/**
 * Limits for unpacking. An archive inside another one also counts towards the limit of the outer one, and all of them towards that of the run.
 * So many nested archives take no more space than one, and the archive of one student cannot use up the space of the others.
 */
import { RejectedSubmission } from './take-in.ts'

export interface UnpackLimits {
  readonly entries: number
  /** The size of all unpacked files. */
  readonly bytes: number
  /** The compression ratio. That of source code is about 5. */
  readonly ratio: number
  /** The ratio is only checked above this size, because small files may be very repetitive. */
  readonly alwaysBytes: number
}

const MB = 2 ** 20
const RUN: UnpackLimits = { entries: 20_000_000, bytes: 4096 * MB, ratio: 1, alwaysBytes: 4096 * MB }
/** For the download of a whole class. */
const OUTER: UnpackLimits = { entries: 2_000_000, bytes: 4096 * MB, ratio: 100, alwaysBytes: 32 * MB }
const INNER: UnpackLimits = { entries: 200_000, bytes: 1024 * MB, ratio: 100, alwaysBytes: 4 * MB }

export class Allowance {
  readonly #limits: UnpackLimits
  readonly #maxBytes: number
  readonly #outer: Allowance | undefined
  #entries = 0
  #written = 0
  #read = 0

  constructor(packedBytes: number, limits: UnpackLimits, outer?: Allowance) {
    this.#limits = limits
    this.#maxBytes = Math.min(limits.bytes, Math.max(limits.alwaysBytes, packedBytes * limits.ratio))
    this.#outer = outer
  }

  static ofRun(): Allowance {
    return new Allowance(0, RUN)
  }

  /** The limits for an archive inside the current one. */
  forArchive(packedBytes: number): Allowance {
    return new Allowance(packedBytes, this.#outer ? INNER : OUTER, this)
  }

  /** Throws an error if there are too many. */
  countEntry(): void {
    if (++this.#entries > this.#limits.entries) {
      throw new RejectedSubmission(`the archive has more than ${this.#limits.entries} entries`)
    }
    this.#outer?.countEntry()
  }

  /** Counts bytes that are written to disk. Returns a reason if there are too many. */
  countWritten(bytes: number): RejectedSubmission | undefined {
    this.#written += bytes
    return this.#written > this.#maxBytes ? this.#tooMuch() : this.#outer?.countWritten(bytes)
  }

  /** Counts bytes that are only read, because a tar has no directory. */
  countRead(bytes: number): RejectedSubmission | undefined {
    this.#read += bytes
    return this.#read > this.#maxBytes ? this.#tooMuch() : undefined
  }

  #tooMuch(): RejectedSubmission {
    return new RejectedSubmission(`the archive unpacks to more than ${Math.floor(this.#maxBytes / MB)} MB`)
  }
}
