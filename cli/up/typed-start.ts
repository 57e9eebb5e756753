/** The flags of this start as they were typed, for the command that repeats it. */
import { isUnderSudo } from '#cluster/processes/rights.ts'
import { nameOfFlag, type TypedStart } from '#cluster/processes/start-command.ts'
import { fromShellWord, shellWord } from '../shell/user-shell.mjs'

export function typedStart(args: readonly string[]): TypedStart {
  const flags: string[] = []
  for (const arg of args) {
    const [, flag, value] = /^(--[^=]+)(?:=(.*))?$/s.exec(arg) ?? []
    if (!flag) flags.push(`${flags.pop()} ${shellWord(arg)}`)
    else flags.push(value === undefined ? flag : `${flag} ${shellWord(value)}`)
  }
  return { flags, hasSudo: isUnderSudo() }
}

/** The reverse of `typedStart`. */
export function argumentsOf({ flags }: TypedStart): string[] {
  return flags.map((flag) => {
    const name = nameOfFlag(flag)
    return flag === name ? name : `${name}=${fromShellWord(flag.slice(name.length + 1))}`
  })
}
