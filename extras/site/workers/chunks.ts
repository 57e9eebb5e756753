/** Recipes for the scripts that bring modules and data into a page, which `page/start-worker.ts` unpacks. */
import { type Collector, type ModuleTexts, packChunk, packedScript } from '#pages/linker/collect-modules.ts'
import type { Recipe } from '../course-data/recipes.ts'

/** All scripts share one collector, so that each file of the kit is compiled once. */
export interface KitModules {
  readonly collector: Collector
  /** The modules of the script that runs a step's tests. */
  readonly runner: () => Promise<ModuleTexts>
  /** The modules of the script with the simulated cluster. */
  readonly cluster: () => Promise<ModuleTexts>
}

export function chunk(name: string, modules: () => ModuleTexts | Promise<ModuleTexts>): [name: string, Recipe] {
  return [`${name}.js`, async () => packChunk(name, await modules())]
}

/** @param data returns a value for JSON, or the promise of one */
export function dataScript(name: string, data: () => unknown): [name: string, Recipe] {
  return [`${name}.js`, async () => packedScript(name, JSON.stringify(await data()))]
}

/** Modules that another chunk does not bring. */
export function without(known: ModuleTexts, texts: ModuleTexts): ModuleTexts {
  return new Map([...texts].filter(([name]) => !known.has(name)))
}
