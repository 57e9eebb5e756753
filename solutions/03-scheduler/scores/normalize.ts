/**
 * Each plugin counts in its own unit: weights, taints, pods. Before their results can be added, they must have the same
 * scale: 0 to 100.
 *
 * Source: kube-scheduler `framework/plugins/helper/normalize_score.go`.
 */

/** The best score. */
export const MAX_SCORE = 100

/**
 * Brings counts to a scale of whole numbers from 0 to 100, and keeps their proportions. With `lowestIsBest`, the scale
 * is reversed. These are the answers of kube-scheduler:
 *
 *   [3, 7, 0]                  → [42, 100, 0]
 *   [2, 4]                     → [50, 100]
 *   [0, 1, 3], lowestIsBest    → [100, 67, 0]
 *   [2, 4], lowestIsBest       → [50, 0]
 *   [0, 0]                     → [0, 0]
 *   [0, 0], lowestIsBest       → [100, 100]
 *
 * @lab 3.6 Normalize scores
 */
export function normalizeScores(counts: readonly number[], lowestIsBest = false): number[] {
  const highest = counts.reduce((a, b) => Math.max(a, b), 0)
  return counts.map((count) => {
    // Multiply before you divide: with floating-point numbers, 29 / 100 * 100 is less than 29.
    const scaled = highest === 0 ? 0 : Math.floor((count * MAX_SCORE) / highest)
    return lowestIsBest ? MAX_SCORE - scaled : scaled
  })
}
