/** What the pages of a lab know about it: its steps, stubs and demos. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Lab } from '#course/catalog.ts'
import { type DemoScript, type DemoSource, findDemo } from '#course/runner/demos/find-demo.ts'
import { generateStubTree } from '#course/stubs/stub-tree.ts'
import type { LabContent, LazyLab } from '../course-data/lab-data.ts'
import { lazy } from '../course-data/recipes.ts'

/** These tests need sockets or containers. */
const NEEDS_TERMINAL = /\.(wire|docker)\.test\.ts$/

export function lazyLab(root: string, lab: Lab): LazyLab {
  const hasSolutions = !existsSync(join(root, 'solutions', lab.name, 'bundle.mjs'))
  return { lab, hasSolutions, content: lazy(() => labContent(root, lab, hasSolutions)) }
}

function labContent(root: string, lab: Lab, hasSolutions: boolean): LabContent {
  const { files, tasks } = generateStubTree(root, lab.name)
  const inPage = (tests: readonly string[]) => tests.filter((test) => !NEEDS_TERMINAL.test(test))
  return {
    lab: { ...lab, steps: lab.steps.map((step) => ({ ...step, tests: inPage(step.tests) })) },
    tasks,
    stubs: Object.fromEntries([...files].map(([path, text]) => [`labs/${lab.name}/src/${path}`, text])),
    testsElsewhere: Object.fromEntries(
      lab.steps.map(({ id, tests }) => [id, tests.length - inPage(tests).length]).filter(([, count]) => count !== 0),
    ),
    demos: Object.fromEntries(lab.steps.map((step) => [step.id, withoutContexts(findDemo(root, lab, step))])),
    hasSolutions,
  }
}

/** A page's terminal can reach no other cluster, so its commands need no `--context`. */
function withoutContexts(demo: DemoSource | undefined): DemoSource | undefined {
  const shortened = (script: DemoScript) => ({
    ...script,
    commands: script.commands.map((command) => command.replaceAll(/ --context=\S+/g, '')),
  })
  if (demo && 'script' in demo) return { script: shortened(demo.script) }
  return demo?.situation ? { ...demo, situation: shortened(demo.situation) } : demo
}
