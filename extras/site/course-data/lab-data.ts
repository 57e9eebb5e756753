/** The data of a lab that its page contains. */
import type { Lab } from '#course/catalog.ts'
import type { StepChange } from '#course/changed-steps.ts'
import type { DemoSource } from '#course/runner/demos/find-demo.ts'
import type { Task } from '#course/stubs/generate-stub.ts'
import type { Binding } from '#loading/module-links.ts'

export interface LabData {
  /** Its steps have only the tests that run in a page. */
  readonly lab: Lab
  readonly tasks: readonly Task[]
  /** By path from the root, `labs/03-scheduler/src/queue.ts`. */
  readonly stubs: Readonly<Record<string, string>>
  /** How many test files of a step need a terminal: they use sockets or containers. */
  readonly testsElsewhere: Readonly<Record<string, number>>
  /** By the id of a step. */
  readonly demos: Readonly<Record<string, DemoSource | undefined>>
  readonly hasSolutions: boolean
  /** These are the changed steps of all labs. */
  readonly changedSteps: readonly ChangedStep[]
}

export interface ChangedStep {
  readonly id: string
  readonly changes: readonly StepChange[]
  /** The step's files, from the root. */
  readonly paths: readonly string[]
}

export interface SolutionText {
  readonly symbol: string
  readonly path: string
  readonly text: string
  /** The imports of the solution's file that this text uses. */
  readonly imports: readonly Binding[]
  /** The solution has it, and other code can do without. */
  readonly isHelper: boolean
  /** Of a part: the symbols of the helpers that it uses, directly or through each other. */
  readonly uses?: readonly string[]
}

/** Of each step, in the chunk `lab-3-solutions`. */
export type SolutionTexts = Readonly<Record<string, readonly SolutionText[]>>

/** Where the scripts of a site put what they bring. */
export interface SiteData {
  /** Packed modules, by the name of the script. */
  kitChunks?: Record<string, string>
  kitLab?: LabData
}

/** The texts of files, by path from the root. */
export type Texts = Readonly<Record<string, string>>

/** The files in the `src` of a lab, by path under that folder. */
export function textsOfLab(texts: Texts, lab: string): Map<string, string> {
  const folder = `labs/${lab}/src/`
  const inLab = Object.entries(texts).filter(([path]) => path.startsWith(folder))
  return new Map(inLab.map(([path, text]) => [path.slice(folder.length), text]))
}

/** Whether the file is a component of the small cluster. */
export function isSmallFile(path: string): boolean {
  return /\/small-[\w-]+\.ts$/.test(path)
}

/** A file as the browser stores it. Released pages wrote this format. */
export interface SavedFile {
  readonly text: string
  /** The stub from which the text began. Empty if that is unknown. */
  readonly stub: string
}

/** The data that depends on this lab alone. */
export type LabContent = Omit<LabData, 'changedSteps'>

/** The content of a lab takes a moment, because its stubs are generated. So it is made when a page needs it. */
export interface LazyLab {
  readonly lab: Lab
  readonly hasSolutions: boolean
  readonly content: () => LabContent
}

/**
 * The script that lists the files of the kit, and the given files, that a learner's code can import in a page. A whole
 * component can import more, because its page has the simulated cluster.
 */
export function importableScript(lab: Pick<Lab, 'number'>, isWhole: boolean): string {
  return `lab-${lab.number}${isWhole ? '-whole' : ''}-importable`
}
