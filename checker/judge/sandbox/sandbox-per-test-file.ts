/**
 * Test files run in threads of the judge. Each asks the main thread for a sandbox of its own, so that no step can
 * affect another one.
 */
import { BroadcastChannel } from 'node:worker_threads'
import type { Ending } from '#course/runner/outcomes/outcome.ts'
import { REQUESTS, type SandboxRequest } from '../rpc/requests.ts'
import type { Sandbox, SandboxPlace } from './sandbox.ts'
import { WatchedSandbox } from './watched-sandbox.ts'

interface SandboxesOptions extends Pick<SandboxPlace, 'program' | 'owner'> {
  /** For one call. */
  readonly answerWithinMs: number
  readonly start: (place: SandboxPlace) => Sandbox
}

export interface Sandboxes {
  /** Why the test file's sandbox ended before its tests did. */
  endingOf(file: string): Ending | undefined
  close(): Promise<void>
}

export function openSandboxes({ program, owner, answerWithinMs, start }: SandboxesOptions): Sandboxes {
  const started: { readonly file: string; readonly sandbox: WatchedSandbox }[] = []
  const channel = new BroadcastChannel(REQUESTS)
  channel.onmessage = (message: unknown) => {
    const request = (message as { data: SandboxRequest }).data
    const sandbox = start({ program, pipes: request.folder, owner })
    started.push({ file: request.file, sandbox: new WatchedSandbox(sandbox, request, answerWithinMs) })
  }
  return {
    // A test file may run twice. The first ending counts.
    endingOf: (file) => started.find((each) => each.file === file && each.sandbox.ending)?.sandbox.ending,
    async close() {
      channel.close()
      await Promise.all(started.map(({ sandbox }) => sandbox.close()))
    },
  }
}
