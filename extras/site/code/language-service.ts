/**
 * What TypeScript knows about a lab's code: errors, completions, types and definitions. It runs in a page's Worker, on
 * texts in memory.
 *
 * TypeScript 7 has no compiler in JavaScript. `@ts-morph/common` has version 6, and unlike the package `typescript` it
 * brings no `tsc` command that would replace ours. An import such as `#etcd/raft/log.ts` leads to the learner's file:
 * no solution is ever seen here.
 */
import { ts } from '@ts-morph/common'
import { findDiagnostics } from '#course/diagnostics/find-diagnostics.ts'
import type { Remark } from '#course/diagnostics/remark.ts'
import type { ImportPatterns } from '#loading/resolve-import.ts'
import { parseChunk } from '#pages/linker/chunk.ts'
import type { Host } from '#pages/linker/program.ts'
import type { Texts } from '../course-data/lab-data.ts'
import { LIB_FOLDER, lineAt, type SourcePlace } from '../course-data/source-address.ts'

export interface Edit {
  readonly from: number
  readonly to: number
  readonly insert: string
}

export interface Problem {
  readonly from: number
  readonly to: number
  readonly message: string
  readonly fixes: readonly { readonly title: string; readonly edits: readonly Edit[] }[]
}

export interface Description {
  readonly signature: string
  readonly comment: string
}

export type LanguageService = ReturnType<typeof createLanguageService>

export interface LanguageInput {
  /** Texts by path, as the JSON of their chunks, with `package.json`. */
  readonly chunks: readonly string[]
  /** The files whose exports are offered for import. */
  readonly roots: readonly string[]
}

export interface LanguageRequest {
  /** The learner's files that have changed since the previous request. */
  readonly changed: Texts
  readonly method: Exclude<keyof LanguageService, 'update'>
  readonly args: readonly unknown[]
}

/** Fixes take time, and one mistake can cause many errors. */
const MAX_PROBLEMS_WITH_FIXES = 8
const UNKNOWN_NAME_CODES = [2304, 2503, 2551, 2552, 18004]
const FORMAT = { ...ts.getDefaultFormatCodeSettings('\n'), indentSize: 2, semicolons: ts.SemicolonPreference.Remove }
const PREFERENCES: ts.UserPreferences = {
  quotePreference: 'single',
  includeCompletionsForModuleExports: true,
  importModuleSpecifierPreference: 'non-relative',
  importModuleSpecifierEnding: 'js',
  autoImportFileExcludePatterns: ['/labs/*/tests', '/kit/testing', '/kit/simulators', '/node_modules'],
}

export async function run({ chunks, roots }: LanguageInput, host: Host): Promise<void> {
  const texts = chunks.flatMap((chunk) => [...parseChunk(chunk)])
  const service = createLanguageService(new Map(texts), roots)
  host.listen(async ({ changed, method, args }: LanguageRequest) => {
    service.update(changed)
    return (service[method] as (...all: readonly unknown[]) => unknown)(...args)
  })
}

/** Paths are relative to the repository's root, and offsets count characters. */
function createLanguageService(sources: ReadonlyMap<string, string>, roots: readonly string[]) {
  const files = new Map([...sources].map(([path, text]) => [`/${path}`, { text, version: 0 }]))
  const included = new Set([...roots, 'node_modules/@types/node/index.d.ts'].map((path) => `/${path}`))
  const options = compilerOptions((JSON.parse(sources.get('package.json')!) as { imports: ImportPatterns }).imports)
  files.delete('/package.json')
  const service = ts.createLanguageService({
    getCompilationSettings: () => options,
    getCurrentDirectory: () => '/',
    getDefaultLibFileName: () => `/${LIB_FOLDER}/lib.es2025.d.ts`,
    getScriptFileNames: () => [...included].filter((name) => files.has(name)),
    getScriptVersion: (name) => String(files.get(name)?.version),
    getScriptSnapshot: (name) => (files.has(name) ? ts.ScriptSnapshot.fromString(files.get(name)!.text) : undefined),
    fileExists: (name) => files.has(name),
    readFile: (name) => files.get(name)?.text,
    useCaseSensitiveFileNames: () => true,
  })
  const include = (path: string) => {
    included.add(`/${path}`)
    return `/${path}`
  }
  const fixesOf = (name: string, { start = 0, length = 0, code }: ts.Diagnostic) =>
    service
      .getCodeFixesAtPosition(name, start, start + length, [code], FORMAT, PREFERENCES)
      .filter(({ fixName }) => fixName === 'import' || fixName === 'spelling')
      .map(({ description, changes }) => ({ title: description, edits: editsOf(changes) }))

  return {
    update(texts: Texts): void {
      for (const [path, text] of Object.entries(texts)) {
        files.set(include(path), { text, version: (files.get(`/${path}`)?.version ?? 0) + 1 })
      }
    },
    problems(path: string): Problem[] {
      const name = include(path)
      const syntax = service.getSyntacticDiagnostics(name)
      return (syntax.length > 0 ? syntax : service.getSemanticDiagnostics(name)).map((each, index) => ({
        from: each.start ?? 0,
        to: (each.start ?? 0) + (each.length ?? 0),
        message: ts.flattenDiagnosticMessageText(each.messageText, '\n'),
        fixes: index < MAX_PROBLEMS_WITH_FIXES && UNKNOWN_NAME_CODES.includes(each.code) ? fixesOf(name, each) : [],
      }))
    },
    diagnostics(path: string, hasFailed: boolean): Remark[] {
      const name = include(path)
      return findDiagnostics(service.getProgram()!, name, hasFailed)
    },
    completions(path: string, offset: number): ts.CompletionEntry[] {
      return service.getCompletionsAtPosition(include(path), offset, PREFERENCES)?.entries ?? []
    },
    /** `edits` add the import that the completion needs. */
    completionDetails(path: string, offset: number, entry: ts.CompletionEntry): Description & { edits: Edit[] } {
      const { name, source, data } = entry
      const details = service.getCompletionEntryDetails(include(path), offset, name, FORMAT, source, PREFERENCES, data)
      return { ...describe(details), edits: editsOf(details?.codeActions?.[0]?.changes ?? []) }
    },
    hover(path: string, offset: number): (Description & { from: number; to: number }) | undefined {
      const info = service.getQuickInfoAtPosition(include(path), offset)
      return info && { ...describe(info), from: info.textSpan.start, to: info.textSpan.start + info.textSpan.length }
    },
    definition(path: string, offset: number): SourcePlace | undefined {
      const [found] = service.getDefinitionAtPosition(include(path), offset) ?? []
      const text = found && files.get(found.fileName)?.text
      return found && text ? { path: found.fileName.slice(1), at: lineAt(text, found.textSpan.start) } : undefined
    },
  }
}

/** As in `labs/tsconfig.json`. */
function compilerOptions(imports: ImportPatterns): ts.CompilerOptions {
  const learners = (target: string) => target.slice(1).replace(/^\/solutions\/([^/]+)/, '/labs/$1/src')
  return {
    target: ts.ScriptTarget.ES2025,
    module: ts.ModuleKind.ESNext,
    moduleResolution: ts.ModuleResolutionKind.Bundler,
    paths: Object.fromEntries(Object.entries(imports).map(([pattern, target]) => [pattern, [learners(target)]])),
    types: [],
    noEmit: true,
    allowImportingTsExtensions: true,
    erasableSyntaxOnly: true,
    verbatimModuleSyntax: true,
    strict: true,
    noUncheckedIndexedAccess: true,
    noImplicitOverride: true,
    noFallthroughCasesInSwitch: true,
    skipLibCheck: true,
  }
}

function describe(info: Pick<ts.QuickInfo, 'displayParts' | 'documentation'> | undefined): Description {
  const signature = ts.displayPartsToString(info?.displayParts).replace(/^\(alias\) |\nimport \w+$/g, '')
  return { signature, comment: ts.displayPartsToString(info?.documentation) }
}

function editsOf(changes: readonly ts.FileTextChanges[]): Edit[] {
  return changes
    .flatMap(({ textChanges }) => textChanges)
    .map(({ span, newText }) => ({ from: span.start, to: span.start + span.length, insert: newText }))
}
