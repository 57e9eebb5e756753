declare module 'submission:files' {
  /** Loads a file of the submission, by its path under `src`. */
  export const files: Readonly<Record<string, () => Promise<Readonly<Record<string, unknown>>>>>
}
