/**
 * The first 80 lessons were numbered through all chapters, and `npm run lesson 10` still means the same lesson. This
 * table never changes, wherever these lessons and their chapters stand today.
 */
const NUMBERED_LESSONS = {
  scheduler: 14,
  controllers: 12,
  kubelet: 14,
  proxy: 10,
  'api-server': 13,
  etcd: 12,
  deployments: 5,
}

const IDS = Object.entries(NUMBERED_LESSONS).flatMap(([chapter, count]) =>
  Array.from({ length: count }, (_, at) => `${chapter}-${at + 1}`),
)

/** "controllers-3" for "17". Undefined for any other word. */
export function releasedId(word: string): string | undefined {
  return /^\d+$/.test(word) ? IDS[Number(word) - 1] : undefined
}
