/** Reads a learner's file with TypeScript, for the terminal. The page has its editor's language service for that. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { getLibFiles, libFolderInMemoryPath, ts } from '@ts-morph/common'
import { findDiagnostics } from './find-diagnostics.ts'
import type { Remark } from './remark.ts'

/** Node's own types are not loaded. A Worker has the same globals, as far as lessons use them. */
const OPTIONS: ts.CompilerOptions = {
  target: ts.ScriptTarget.ES2025,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
  lib: ['lib.es2025.d.ts', 'lib.webworker.d.ts'],
  types: [],
  noEmit: true,
  allowImportingTsExtensions: true,
  strict: true,
  noImplicitReturns: true,
}
const libs = new Map(getLibFiles().map(({ fileName, text }) => [`${libFolderInMemoryPath}/${fileName}`, text]))
/** The kit's files are parsed once. */
const parsed = new Map<string, ts.SourceFile>()

interface OwnFile {
  readonly file: string
  readonly text: string
}

export function readDiagnostics(root: string, source: OwnFile, hasFailed: boolean): Remark[] {
  const { program, path } = readProgram(root, source)
  return findDiagnostics(program, path, hasFailed)
}

/** @param paths where imports lead, in the place of what package.json says */
export function readProgram(
  root: string,
  { file, text }: OwnFile,
  paths: ts.MapLike<string[]> = {},
): { program: ts.Program; path: string } {
  const path = join(root, file).replaceAll('\\', '/')
  const fileExists = (name: string) => libs.has(name) || (existsSync(name) && statSync(name).isFile())
  const readFile = (name: string) => (fileExists(name) ? (libs.get(name) ?? readFileSync(name, 'utf8')) : undefined)
  const host: ts.CompilerHost = {
    fileExists,
    readFile,
    getSourceFile(name, options) {
      if (name === path) return ts.createSourceFile(name, text, options)
      if (!parsed.has(name) && fileExists(name)) parsed.set(name, ts.createSourceFile(name, readFile(name)!, options))
      return parsed.get(name)
    },
    getDefaultLibFileName: () => `${libFolderInMemoryPath}/lib.es2025.d.ts`,
    getCurrentDirectory: () => root,
    getCanonicalFileName: (name) => name,
    getNewLine: () => '\n',
    useCaseSensitiveFileNames: () => true,
    jsDocParsingMode: ts.JSDocParsingMode.ParseNone,
    writeFile() {},
  }
  return { program: ts.createProgram([path], { ...OPTIONS, paths }, host), path }
}
