/** What a check has found: a message for the learner, and what that message is about, for the picture of a lesson. */

export interface About {
  /** The id of a box or a chip in the chapter's picture, such as the uid of a pod. */
  readonly id: string
  /** A sentence for the picture. Only for what the check knows, and the world does not show. */
  readonly caption?: string | undefined
}

export interface FullFinding {
  readonly message: string
  readonly about?: About | undefined
}

/** A string is a message that is about nothing in the picture. */
export type Finding = string | FullFinding

/** `judge.fail(about(pod.metadata.uid, 'The pod web has no node.'))` */
export function about(id: string, message: string, caption?: string): FullFinding {
  return { message, about: { id, caption } }
}

export function inFull(finding: Finding): FullFinding {
  return typeof finding === 'string' ? { message: finding } : finding
}
