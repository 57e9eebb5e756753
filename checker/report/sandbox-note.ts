/** The note about a submission's sandbox. Without one, the code could have changed its own points, so they are provisional. */
import type { LabGrade } from '../shared/results.ts'

export function sandboxNote(labs: readonly LabGrade[]): string[] {
  const names = [...new Set(labs.flatMap(({ sandbox }) => sandbox ?? []))]
  if (names.length === 0) return []
  return [isProvisional(labs) ? 'Provisional: the code ran without a sandbox' : `Sandbox: ${names.join(', ')}`]
}

export function isProvisional(labs: readonly LabGrade[]): boolean {
  return labs.some(({ judgedApart, sandbox }) => !judgedApart || sandbox === 'process')
}
