/**
 * The linker loads modules synchronously, but a learner's file may have an `await` outside of its functions. An import of
 * such a file throws, and whoever has started the loading waits for the file, and tries again.
 */

export class StillLoading {
  readonly done: Promise<unknown>

  constructor(done: Promise<unknown>) {
    this.done = done
  }
}

/** Like a dynamic import, it loads nothing before its caller has returned. */
export async function whenLoaded<Exports>(load: () => Exports): Promise<Exports> {
  let done: Promise<unknown> | undefined
  for (;;) {
    await done
    try {
      return load()
    } catch (error) {
      if (!(error instanceof StillLoading)) throw error
      done = error.done
    }
  }
}
