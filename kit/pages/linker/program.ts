/** A program for a Worker to load. The Worker can get several, until one of them has an input, and so runs. */
export interface ProgramToLoad {
  /** Modules, as the JSON of their chunks. In the first message, one of them has package.json. */
  readonly chunks: readonly string[]
  /** Folders that stand in the place of others. Those of the first message count. */
  readonly moved: Readonly<Record<string, string>>
  /** The path of a `ProgramModule`. */
  readonly program: string
}

/** The program that a page runs in its Worker. */
export interface WorkerRequest extends ProgramToLoad {
  readonly input: unknown
}

export interface WorkerQuestion {
  readonly question: number
  readonly request: unknown
}

export type WorkerAnswer =
  | { readonly sign: unknown }
  | { readonly result: unknown }
  /** The program did not come to its end. */
  | { readonly error: string }
  | { readonly question: number; readonly answer: unknown }
  | { readonly question: number; readonly refusal: string }

/** The compiled text of a module, or a function that compiles it when the module is first needed. */
export type ModuleCode = string | (() => string)

/** What a program can do in the page. */
export interface Host {
  define(path: string, code: ModuleCode): void
  unload(isMeant: (path: string) => boolean): void
  /** The compiled text of a module, if the page has it. */
  read(path: string): string | undefined
  load(path: string): Promise<unknown>
  /** Tells the page how far it is. */
  say(sign: unknown): void
  /** Answers what the page asks, from now on. */
  listen(answer: (request: never) => Promise<unknown>): void
}

export type Program<Input, Result> = (input: Input, host: Host) => Promise<Result>

export interface ProgramModule {
  readonly run: Program<unknown, unknown>
  /** A Worker that has loaded the program ahead of time calls this while it waits. */
  readonly warmUp?: () => void
}
