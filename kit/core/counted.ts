/** A number with its noun: "1 pod", "3 pods". The noun's plural must end in a plain "s". */
export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`
}
