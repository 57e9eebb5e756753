/** Whether the learner has played the finale with all six cores. Until then, `npm run lab` leads there. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { writeFiles } from '#kit/system/file-tree.ts'

const FILE = '.lab/finale-played'

export function recordFinale(root: string): void {
  writeFiles(root, [[FILE, '']])
}

export function hasPlayedFinale(root: string): boolean {
  return existsSync(join(root, FILE))
}
