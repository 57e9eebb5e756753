/** Plays the demo of a step in a page's Worker, on the files that somebody has written there. */
import type { DemoSource } from '#course/runner/demos/find-demo.ts'
import { type DemoModule, type PlayedDemo, recordDemo } from '#course/runner/demos/record-demo.ts'
import type { scriptDemo } from '#course/runner/demos/script-demo.ts'
import type { Host } from '#pages/linker/program.ts'
import { compileOwnFile, type OwnFiles } from '../workers/own-files.ts'

export interface DemoToRun {
  readonly source: DemoSource
  /** The files that commands can read, by path. */
  readonly manifests: Readonly<Record<string, string>>
  readonly files: OwnFiles
}

export async function run({ source, manifests, files }: DemoToRun, host: Host): Promise<PlayedDemo> {
  for (const [path, text] of Object.entries(files)) host.define(path, () => compileFile(path, text))
  if ('module' in source) return recordDemo((await host.load(source.module)) as DemoModule)
  // It needs the whole cluster, which a page loads only for such a demo.
  const module = (await host.load('kit/course/runner/demos/script-demo.ts')) as { scriptDemo: typeof scriptDemo }
  return recordDemo({ demo: module.scriptDemo(source.script, manifests) })
}

function compileFile(path: string, text: string): string {
  try {
    return compileOwnFile(path, text)
  } catch {
    return `throw new SyntaxError(${JSON.stringify(`${path} has a syntax error.`)})`
  }
}
