/**
 * Imports point one way, and never in a circle.
 *
 * `AREAS` has their order. Tests may import anything but an add-on that is not theirs. Outside the checker and the cluster, files of one folder may
 * import each other's types.
 */
import { existsSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { createImportGraph } from '#cli/edition/import-graph.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'

/** The top folders of the code. Each imports only those before it in this list, and a lab imports no other lab. */
const AREAS = [
  'core',
  'terminal',
  'loading',
  'lab',
  'examples',
  'cluster',
  'simulators',
  'testing',
  'simulation',
  'shop',
  'course',
  'pages',
  'tests',
  'checker',
  'list',
  'cli/launch',
  'cli/update',
  'cli/edition',
  'authoring',
  'cli',
  'extras',
  'workshop',
]
/** Released versions start these files by their paths. */
const FORWARDING_FILES = [
  'kit/workshop/cli/start.mjs',
  'kit/workshop/update/take-edition.ts',
  'kit/workshop/update/take-version.mjs',
]

/** The parts of `kit/simulation`, and the other parts that each may import. */
const SIMULATION_PARTS: Readonly<Record<string, readonly string[]>> = {
  engine: [],
  terminal: ['engine'],
  rules: ['engine'],
  faults: [],
  workloads: ['engine', 'rules', 'faults'],
  judge: ['engine', 'rules', 'faults'],
}

/** The folders of two areas, from the bottom up. A folder imports only those in the rows before its own. */
const LAYERS = {
  'checker/': [['shared'], ['intake'], ['judge'], ['grade'], ['report'], ['add-ons', 'cluster', 'oral']],
  'kit/cluster/': [
    ['data', 'images'],
    ['small'],
    ['network'],
    ['runtimes'],
    ['engine', 'components', 'tunnel'],
    ['certificates', 'processes'],
    ['readiness'],
    ['host', 'cloud'],
    ['programs', 'operations'],
    ['boot'],
  ],
}
type LayeredArea = keyof typeof LAYERS
const LAYERED_AREAS = Object.keys(LAYERS) as LayeredArea[]

/** In these areas, a table of a README has the order of the folders. */
const PAGE_AREAS = [
  { area: 'kit/pages/', map: 'kit/README.md', heading: 'pages' },
  { area: 'extras/site/', map: 'extras/site/README.md', heading: 'The folders' },
].filter(({ area }) => existsSync(join(root, area)))
const LIST = 'extras/list.mjs'

const graph = createImportGraph((path) => readFileSync(join(root, path), 'utf8'))
const withTests = ['kit', 'checker', 'cli', 'extras', 'tests', 'authoring', 'solutions', 'labs']
  .flatMap((folder) => listFiles(join(root, folder), true).map((path) => `${folder}/${path}`))
  .filter((path) => /\.(ts|mjs)$/.test(path) && !/^labs\/[^/]+\/(src|\.stubs)\//.test(path))
const sources = withTests.filter((path) => !/\.test\.ts$|^labs\/[^/]+\/tests\//.test(path))
const all = sources.flatMap((from) => graph.importsOf(from).map((each) => ({ from, ...each })))
const imports = all.filter(({ isPackage, isDynamic }) => !isPackage && !isDynamic)

describe('imports', () => {
  it('lead only from outer folders to inner ones', () => {
    const wrong = imports.filter(({ from, to }) => !mayImport(areaOf(from), areaOf(to)))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })

  it('lead from kit/ to none of cli/, tests/, authoring/ and checker/, except in the forwarding files', () => {
    const ofKit = all.filter(({ from }) => from.startsWith('kit/') && !FORWARDING_FILES.includes(from))
    const wrong = ofKit.filter(({ to }) => /^(cli|tests|authoring|checker)\//.test(to))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
    expect(sources.filter((path) => areaOf(path) === 'workshop')).toEqual(FORWARDING_FILES)
  })

  it('lead into an add-on only from that add-on and from the site, and to their list only from cli/', () => {
    const ofAllFiles = withTests.flatMap((from) => graph.importsOf(from).map(({ to }) => ({ from, to })))
    const wrong = ofAllFiles.filter(({ from, to }) => to.startsWith('extras/') && !mayImportExtra(from, to))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
    expect(ofAllFiles.filter(({ from }) => from === LIST)).toEqual([])
    expect(mayImportExtra('extras/site/a.ts', 'extras/lessons/b.ts')).toBe(true)
    expect(mayImportExtra('extras/lessons/a.ts', 'extras/incidents/b.ts')).toBe(false)
    expect(mayImportExtra('tests/a.test.ts', 'extras/site/b.ts')).toBe(false)
    expect(mayImportExtra('checker/a.ts', LIST)).toBe(false)
  })

  it('lead within the simulation only to the parts that kit/simulation/README.md allows', () => {
    const within = imports.filter(({ from, to }) => [from, to].every((path) => areaOf(path) === 'simulation'))
    const wrong = within.filter(({ from, to }) => !mayImportPart(partOf(from), partOf(to)))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
    expect(new Set(within.map(({ from }) => partOf(from)))).toEqual(new Set(Object.keys(SIMULATION_PARTS)))
    expect(mayImportPart('engine', 'rules')).toBe(false)
  })

  it.each(LAYERED_AREAS)('lead within %s only from a layer to lower ones', (area) => {
    const within = all.filter(({ from, to }) => [from, to].every((path) => path.startsWith(area)))
    const wrong = within.filter(({ from, to }) => !mayImportLayer(area, from, to))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
    expect(circlesIn(within)).toEqual([])
  })

  it('start in the checker and the cluster only from their layers, and from the command that makes a class', () => {
    const outside = LAYERED_AREAS.flatMap((area) =>
      sources.filter((path) => path.startsWith(area) && layerOf(area, path) === -1),
    )
    expect(outside).toEqual(['checker/make-class.ts'])
  })

  it.each(PAGE_AREAS)('lead within $area only upward in the table of $map, which lists every folder', (pages) => {
    const folders = documentedFolders(pages.map, pages.heading)
    const isOfPages = (path: string) => path.startsWith(pages.area)
    const folderOf = (path: string) => dirname(path).split('/')[2] ?? ''
    expect(new Set(folders)).toEqual(new Set(sources.filter(isOfPages).map(folderOf).filter(Boolean)))
    // A file directly in the area gets -1, so all folders may import it.
    const rowOf = (path: string) => folders.indexOf(folderOf(path))
    const wrong = all.filter(({ from, to }) => isOfPages(from) && isOfPages(to) && rowOf(to) > rowOf(from))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })

  it('lead from what steps and lessons share to no step', () => {
    const isOfRunner = (path: string) => path.startsWith('kit/course/runner/')
    const others = imports.filter(({ from }) => /^(kit\/course|extras\/lessons\/(engine|terminal|shop))\//.test(from))
    const wrong = others.filter(({ from, to }) => isOfRunner(to) && !isOfRunner(from))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })

  it('lead from the rules to no code that learners write', () => {
    const ofRules = imports.filter(({ from }) => from.startsWith('kit/simulation/rules/'))
    const wrong = ofRules.filter(({ to }) => to.startsWith('solutions/'))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })

  it('have no cycle', () => {
    const counted = imports.filter(({ from, to, isType }) => !isType || dirname(from) !== dirname(to))
    expect(circlesIn(counted)).toEqual([])
  })

  it('lead to files that exist', () => {
    const missing = imports.filter(({ to }) => !withTests.includes(to))
    expect(missing.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })

  it('lead from the core of the API server to none of its extensions', () => {
    const given = 'labs/02-apiserver/given/'
    const isExtension = (path: string) => path.startsWith(`${given}extensions/`)
    const isCore = (path: string) => path.startsWith(given) && !isExtension(path) && path !== `${given}server.ts`
    const direct = imports.filter(({ from, to }) => isCore(from) && isExtension(to))
    expect(direct.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
    const loaded = loadedBy('create-context.ts', 'handle-request.ts', 'http/http-server.ts')
    expect(loaded.filter(isExtension)).toEqual([])
    expect(loadedBy('server.ts').filter(isExtension).length).toBeGreaterThan(70)
  })

  it('lead from the core of the API server to no sockets, files or processes, because it also runs inside a web page', () => {
    const files = loadedBy('create-context.ts', 'handle-request.ts')
    const core = all.filter(({ from }) => files.includes(from))
    // In bundles, the finished schemas take the place of these two files.
    const bundled = core.filter(
      ({ from }) => !/^kit\/core\/api\/schemas\/(schema-texts|read-descriptions)\.ts$/.test(from),
    )
    const wrong = bundled.filter(({ to, names, isType }) => !isType && needsMachine(to, names))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
    expect(core.length).toBeGreaterThan(300)
    expect(needsMachine('node:net', ['isIP', 'connect'])).toBe(true)
  })

  it('of packages are static in what is bundled: there, import() of a CommonJS package finds no names', () => {
    const bundled = all.filter(({ from }) => /^(labs|solutions|kit\/core|kit\/cluster)\//.test(from))
    const wrong = bundled.filter(({ to, isPackage, isDynamic }) => isPackage && isDynamic && !to.startsWith('node:'))
    expect(wrong.map(({ from, to }) => `${from}: import('${to}')`)).toEqual([])
  })

  it('of esbuild, sucrase and tsx are in the area that loads code, and only there', () => {
    const loaders = all.filter(({ to }) => /^(esbuild|sucrase|tsx)(\/|$)/.test(to))
    expect([...new Set(loaders.map(({ from }) => areaOf(from)))]).toEqual(['loading'])
  })

  it('of packages are declared in package.json', () => {
    const { dependencies, devDependencies } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'))
    const declared = Object.keys({ ...dependencies, ...devDependencies })
    const isDeclared = (to: string) => to.includes(':') || declared.some((name) => `${to}/`.startsWith(`${name}/`))
    const missing = all.filter(({ to, isPackage }) => isPackage && !isDeclared(to))
    expect(missing.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
  })

  it('of development tools are only in the checks of the kit, because learners do not install them', () => {
    const tools = Object.keys(JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')).devDependencies)
    const checks = /^(tests|kit\/testing|authoring\/gate|extras\/\w+\/tests|cli\/(bench|soak|compat))\b|\.fixture\./
    const loaded = new Set(
      graph.loadedBy(
        sources.filter((path) => !checks.test(path)),
        true,
      ),
    )
    const ofTools = all.filter(({ to }) => tools.some((name) => `${to}/`.startsWith(`${name}/`)))
    const wrong = ofTools.filter(({ from }) => loaded.has(from))
    expect(wrong.map(({ from, to }) => `${from} imports ${to}`)).toEqual([])
    expect(ofTools).not.toEqual([])
  })

  it('are found by this test', () => {
    const circles = (...pairs: string[]) => circlesIn(pairs.map(([from, to]) => ({ from: from!, to: to! })))
    expect(circles('ab', 'bc', 'cd')).toEqual([])
    expect(circles('ab', 'bc', 'cb', 'da')).toEqual([['b', 'c']])
    expect(imports.length).toBeGreaterThan(sources.length)
    expect(mayImport('core', 'cluster')).toBe(false)
    expect(mayImport('pages', 'cli')).toBe(false)
    expect(mayImport(areaOf('cli/update/a.ts'), areaOf('cli/edition/b.ts'))).toBe(false)
    expect(mayImportLayer('checker/', 'checker/oral/a.ts', 'checker/cluster/b.ts')).toBe(false)
    expect(mayImportLayer('kit/cluster/', 'kit/cluster/host/a.ts', 'kit/cluster/boot/b.ts')).toBe(false)
    expect(mayImport('lab 3', 'lab 4')).toBe(false)
  })
})

/** `core`, `lab 3`, `cluster` … */
function areaOf(path: string): string {
  const [, lab] = /^(?:labs|solutions)\/(\d+)-/.exec(path) ?? []
  if (lab) return `lab ${Number(lab)}`
  if (path === LIST) return 'list'
  const [top, folder] = path.split('/')
  if (top === 'kit') return folder!
  return AREAS.includes(`${top}/${folder}`) ? `${top}/${folder}` : top!
}

function mayImport(from: string, to: string): boolean {
  const placeOf = (area: string) => AREAS.indexOf(area.startsWith('lab ') ? 'lab' : area)
  return from === to || (placeOf(to) !== -1 && placeOf(to) < placeOf(from))
}

function mayImportExtra(from: string, to: string): boolean {
  if (to === LIST) return from.startsWith('cli/')
  const addOnOf = (path: string) => /^extras\/(\w+)\//.exec(path)?.[1]
  return addOnOf(from) === 'site' || addOnOf(from) === addOnOf(to)
}

function documentedFolders(map: string, heading: string): string[] {
  const sections = readFileSync(join(root, map), 'utf8').split(/^## /m)
  const section = sections.find((text) => text.startsWith(heading))!
  return [...section.matchAll(/^\| `([\w-]+)` \|/gm)].map(([, folder]) => folder!)
}

/** Each part of the simulation has a folder of its name. All other files there are the engine. */
function partOf(path: string): string {
  const folder = path.split('/')[2]!
  return folder in SIMULATION_PARTS ? folder : 'engine'
}

function mayImportPart(from: string, to: string): boolean {
  return from === to || SIMULATION_PARTS[from]!.includes(to)
}

function folderIn(area: LayeredArea, path: string): string {
  return path.slice(area.length).split('/')[0]!
}

/** The row of a file's folder in `LAYERS`, or -1. */
function layerOf(area: LayeredArea, path: string): number {
  return LAYERS[area].findIndex((folders) => folders.includes(folderIn(area, path)))
}

function mayImportLayer(area: LayeredArea, from: string, to: string): boolean {
  if (folderIn(area, from) === folderIn(area, to)) return true
  return layerOf(area, to) !== -1 && layerOf(area, to) < layerOf(area, from)
}

/** True for modules with access to a network, files or processes. */
function needsMachine(name: string, names: readonly string[]): boolean {
  if (name === 'node:net') return names.some((each) => !each.startsWith('isIP'))
  return name === 'ws' || (name.startsWith('node:') && !['node:async_hooks', 'node:crypto', 'node:util'].includes(name))
}

/** These given files of the API server, and all files that they load. */
function loadedBy(...files: string[]): string[] {
  return [...graph.loadedBy(files.map((file) => `labs/02-apiserver/given/${file}`))]
}

/** The files of each circle, sorted: the strongly connected components of more than one file (Tarjan). */
function circlesIn(edges: readonly { readonly from: string; readonly to: string }[]): string[][] {
  const next = new Map<string, string[]>()
  for (const { from, to } of edges) next.set(from, [...(next.get(from) ?? []), to])
  const order = new Map<string, number>()
  const lowest = new Map<string, number>()
  const open: string[] = []
  const circles: string[][] = []
  const visit = (file: string): number => {
    const place = order.size
    order.set(file, place)
    lowest.set(file, place)
    open.push(file)
    for (const to of next.get(file) ?? []) {
      if (!order.has(to)) lowest.set(file, Math.min(lowest.get(file)!, visit(to)))
      else if (open.includes(to)) lowest.set(file, Math.min(lowest.get(file)!, order.get(to)!))
    }
    if (lowest.get(file) === place) {
      const circle = open.splice(open.indexOf(file))
      if (circle.length > 1) circles.push(circle.sort())
    }
    return lowest.get(file)!
  }
  for (const file of next.keys()) if (!order.has(file)) visit(file)
  return circles
}
