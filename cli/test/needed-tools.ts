/**
 * The tools of the machine that some test files need, found without running them. A test names its tools in a call
 * such as `describeWith(['kubectl'], …)`, in its own file or in a helper that it imports directly.
 */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import type { Tool } from '#testing/tools.ts'
import { createImportGraph } from '../edition/import-graph.ts'

const TOOLS_MODULE = 'kit/testing/tools.ts'
/** The kit's images are made of the machine's own programs. */
const FOR_CONTAINERS: readonly Tool[] = ['docker', 'busybox', 'ip', 'iptables', 'nft']

/** @param testFiles from the repository's root */
export function neededTools(testFiles: readonly string[], candidates: readonly Tool[]): Tool[] {
  const read = (path: string) => readFileSync(join(repositoryRoot, path), 'utf8')
  const { importsOf } = createImportGraph(read)
  const importedFiles = (path: string) =>
    importsOf(path)
      .filter(({ to, isPackage, isType }) => !isPackage && !isType && existsSync(join(repositoryRoot, to)))
      .map(({ to }) => to)
  const asksForTools = (path: string) => importsOf(path).some(({ to }) => to === TOOLS_MODULE)
  const texts = testFiles.flatMap((file) => {
    const helpers = importedFiles(file).filter(asksForTools)
    return helpers.length > 0 || asksForTools(file) ? [file, ...helpers].map(read) : []
  })
  const hasContainers = testFiles.some((file) => file.endsWith('.docker.test.ts'))
  const isNamed = (tool: Tool) => texts.some((text) => text.includes(`'${tool}'`))
  return candidates.filter((tool) => isNamed(tool) || (hasContainers && FOR_CONTAINERS.includes(tool)))
}
