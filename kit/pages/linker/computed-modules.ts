/** Modules that read files or packages when they are loaded: a page gets what they have computed. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import * as schemas from '#kit/api/schemas/schema-texts.ts'
import { LAB_OF } from '#loading/lab-of.ts'
import { viewCode, viewStyle } from '../raft-trace/trace-view-files.ts'

/** Their texts, by path from the root. */
export async function computedModules(root: string): Promise<ReadonlyMap<string, string>> {
  const { schemaTexts, ...others } = schemas
  const constants = Object.entries({ schemaTexts: withoutDescriptions(schemaTexts), ...others }).map(
    ([name, value]) => `export const ${name} = ${JSON.stringify(value)}\n`,
  )
  const view = Object.entries({ viewCode: viewCode(), viewStyle: viewStyle() })
  return new Map([
    ['kit/core/api/schemas/schema-texts.ts', constants.join('')],
    [
      'kit/pages/raft-trace/trace-view-files.ts',
      view.map(([name, text]) => `export const ${name} = () => ${JSON.stringify(text)}\n`).join(''),
    ],
    ...(await packedSolutions(root)),
  ])
}

/** They are for `kubectl explain`, and half of what the schemas weigh. */
function withoutDescriptions(texts: Readonly<Record<string, string>>): Record<string, string> {
  const empty = (key: string, value: unknown) => (key === 'description' && typeof value === 'string' ? '' : value)
  return Object.fromEntries(
    Object.entries(texts).map(([name, text]) => [name, JSON.stringify(JSON.parse(text), empty)]),
  )
}

/** An edition for a class has the solutions without their texts. */
async function packedSolutions(root: string): Promise<[path: string, text: string][]> {
  const folders = Object.values(LAB_OF).map((lab) => `solutions/${lab}`)
  const packed = folders.filter((folder) => existsSync(join(root, folder, 'bundle.mjs')))
  const found = await Promise.all(
    packed.map(async (folder) => {
      const bundle = await import(pathToFileURL(join(root, folder, 'bundle.mjs')).href)
      const parts = bundle.parts as Readonly<Record<string, string>>
      return Object.entries(parts).map(([path, text]): [string, string] => [`${folder}/${path}`, text])
    }),
  )
  return found.flat()
}
