/** The recorded requests that we answer differently. In none of them do we change or show anything. */

export interface AcceptedDifference {
  readonly ids: readonly number[]
  /** Our code. */
  readonly status: number
  readonly reason: string
}

const ENCODED_SLASH = 'Here, %2F is a part of its segment. Upstream reads it as a slash, which no client needs.'
const EMPTY_SEGMENT = 'Both refuse a path with an empty segment. We skip the segment during authorization.'

export const ACCEPTED: readonly AcceptedDifference[] = [
  // Upstream allows these.
  { ids: [553], status: 405, reason: 'Upstream authorizes the name in the path, and creates the one in the body.' },
  { ids: [1287], status: 200, reason: 'A dry run never deletes. Upstream ignores ?dryRun if there is a body.' },
  { ids: [863], status: 404, reason: ENCODED_SLASH },
  { ids: [876, 910], status: 403, reason: ENCODED_SLASH },
  { ids: [1513], status: 403, reason: 'Step 2.11 lets a kubelet list pods only by its node, as kubelets do.' },

  // Upstream refuses these, too, with another code.
  { ids: [599], status: 400, reason: 'A body of another kind is a bad request, for custom kinds as for all others.' },
  { ids: [703, 704], status: 404, reason: 'Upstream tries to create a missing Service through /status, and fails.' },
  { ids: [740, 776], status: 400, reason: 'Upstream authorizes without the selector if `limit` is not a number.' },
  { ids: [849, 850, 852, 917, 918], status: 404, reason: EMPTY_SEGMENT },
  { ids: [853], status: 403, reason: EMPTY_SEGMENT },
  { ids: [877, 901, 911], status: 404, reason: ENCODED_SLASH },
  { ids: [1024], status: 400, reason: 'We first check the namespace of a local review, and a path has none.' },
  {
    ids: [1063, 1082, 1109, 1129],
    status: 422,
    reason: 'A wrong roleRef is an invalid object, not an internal error.',
  },
  { ids: [1472, 1474], status: 403, reason: 'Leases have no /status, so no rule for kubelets names it.' },
]
