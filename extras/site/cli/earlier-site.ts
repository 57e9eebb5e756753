/** Recognizes the files of a site that a release before 2.0 has written. Such a folder has no list of written files. */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { listFiles } from '#kit/system/file-tree.ts'

const WORKER = 'service-worker.js'
const DIGESTS = /^const DIGESTS = (\{.*\})\r?$/m
/** The service worker names only the files of the last run. An earlier run may have left pages and scripts like these. */
const PAGE = /^(solution|read|lesson|lab|puzzle|incident|chapter|part)[\w.-]*\.html$/
const PAGES_OF_MANUAL = `
404 architecture authoring benchmarks browser checker checks cluster compatibility dashboard editions
finding-faults first-hour glossary grading-on-a-cluster grading-reference grading index install kit
likely-mistakes maintaining map operator operators other-clusters own-app own-code playground publishing
security simulation small-cluster small-components start-afresh teaching thousand-lines upgrading
upstream-names workshop-labs workshop`
  .trim()
  .split(/\s+/)
  .map((name) => `${name}.html`)
const SIGN_OF_PAGE = /<meta property="og:site_name"[\s\S]*<link rel="stylesheet" href="site\.css\?v=[0-9a-f]{8}"/
const SCRIPT = /^(lab-\d|chapter|puzzle|run-puzzle|switches|incident|shop|step)[\w.-]*\.js$/
const SIGN_OF_SCRIPT = /^(\(globalThis\.kitChunks |kitLab = |const [A-Z]+ = |\(\(\)=>\{|\{)/

export function findEarlierSite(folder: string): string[] {
  const read = (path: string) => readFileSync(join(folder, path))
  const [, listed] = (existsSync(join(folder, WORKER)) && DIGESTS.exec(String(read(WORKER)))) || []
  if (!listed) return []
  const digests = new Map(Object.entries(JSON.parse(listed) as Record<string, string>))
  const hasDigest = (path: string) =>
    [read(path), String(read(path)).replaceAll('\r\n', '\n')].some(
      (content) => createHash('sha256').update(content).digest('base64') === digests.get(path),
    )
  const isLeftOver = (path: string) => {
    if (SCRIPT.test(path)) return SIGN_OF_SCRIPT.test(String(read(path)))
    return (PAGE.test(path) || PAGES_OF_MANUAL.includes(path)) && SIGN_OF_PAGE.test(String(read(path)))
  }
  return listFiles(folder, true).filter(
    (path) => path === WORKER || (digests.has(path) ? hasDigest(path) : isLeftOver(path)),
  )
}
