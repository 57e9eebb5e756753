/** Loads the modules that `extras/list.mjs` names. The command that asks for a module says what it must export. */
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { ADD_ONS, type AddOn } from '#extras/list.mjs'
import { repositoryRoot } from '#kit/repository-root.ts'
import { compileCommand, IS_COMPILED } from '#loading/commands.mjs'
import { registerHook } from '#loading/hook.mjs'

/** The keys under which an add-on can name a module. */
type Job = { [Key in keyof AddOn]-?: AddOn[Key] extends string | undefined ? Key : never }[keyof AddOn]

/** The modules of all add-ons that take part in this job, in the order of the list. */
export async function loadAddOns<Module>(job: Exclude<Job, 'folder'>): Promise<Module[]> {
  const modules: Module[] = []
  for (const path of ADD_ONS.flatMap((addOn) => addOn[job] ?? [])) modules.push(await loadModule(path))
  return modules
}

/**
 * A compiled command cannot import TypeScript, so it gets the module compiled, too.
 *
 * @param path from the repository's root
 */
export async function loadModule<Module>(path: string): Promise<Module> {
  const source = join(repositoryRoot, path)
  const compiled = IS_COMPILED ? await compileCommand(repositoryRoot, source) : undefined
  if (IS_COMPILED && !compiled) await registerHook()
  return import(pathToFileURL(compiled ?? source).href)
}
