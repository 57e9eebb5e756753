/** The settings in `.vscode` keep the answers out of sight, and kubectl away from other clusters. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { matchesGlob } from 'pathe'
import { expect, it } from 'vitest'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'

function readSettings(name: string) {
  return JSON.parse(readFileSync(join(root, '.vscode', name), 'utf8').replace(/^ *\/\/.*$/gm, ''))
}

const settings = readSettings('settings.json')

const FILES_WITH_ANSWERS = [
  'solutions/03-scheduler/queue.ts',
  'authoring/mutants/03-scheduler.yaml',
  'extras/site/authoring/puzzles/3.3.yaml',
  'labs/03-scheduler/lab.yaml',
  'extras/lessons/chapters/scheduler/01-bind.diff',
  'extras/lessons/chapters/scheduler/01-bind.md',
  'extras/lessons/tests/shop/answers.ts',
  'extras/incidents/monday/manifest.ts',
  'extras/incidents/workloads/pending-pods/incident.ts',
  'kit/examples/shop/shop.yaml',
  'extras/site/saved-work/released-7865fecc.fixture.json',
]
const isOfMissingAddOn = (path: string) =>
  path.startsWith('extras/') && !existsSync(join(root, ...path.split('/').slice(0, 2)))

it.each(FILES_WITH_ANSWERS.filter((path) => !isOfMissingAddOn(path)))('search leaves out the answers in %s', (path) => {
  const patterns = Object.keys(settings['search.exclude']).flatMap((pattern) => [pattern, `${pattern}/**`])
  expect(readFileSync(join(root, path), 'utf8')).not.toBe('')
  expect(patterns.some((pattern) => matchesGlob(path, pattern))).toBe(true)
})

it.each(['linux', 'osx', 'windows'])("a terminal on %s has the kit's kubeconfig", (system) => {
  const { KUBECONFIG } = settings[`terminal.integrated.env.${system}`]
  expect(join(KUBECONFIG.replace(/^\$\{workspaceFolder\}/, root))).toBe(clusterDirectory('default', root).kubeconfig)
})

it('the debugger steps over the solutions', () => {
  for (const { skipFiles } of readSettings('launch.json').configurations) {
    expect(skipFiles).toContainEqual(expect.stringMatching(/^\$\{workspaceFolder\}\/solutions\/\*\*$/))
  }
})
