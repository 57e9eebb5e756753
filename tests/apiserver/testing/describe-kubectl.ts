/**
 * Tests with the real kubectl. They share a server, so each test sees the objects of the tests before it.
 */
import { afterAll, beforeAll } from 'vitest'
import { describeWith } from '#testing/tools.ts'
import type { KubectlOptions, KubectlResult } from './kubectl.ts'
import { startTestApiServer, type TestApiServer } from './test-api-server.ts'

export interface KubectlTests {
  server(): TestApiServer
  run(command: string, options?: KubectlOptions): Promise<KubectlResult>
  /** Resolves with the output. Throws an error if the command fails. */
  output(command: string, options?: KubectlOptions): Promise<string>
  /** Resolves with the error message. Throws an error if the command succeeds. */
  failure(command: string, options?: KubectlOptions): Promise<string>
}

export function describeKubectl(
  title: string,
  body: (tests: KubectlTests) => void,
  options?: Parameters<typeof startTestApiServer>[1],
): void {
  describeWith(['kubectl'], `kubectl ${title}`, () => {
    let server: TestApiServer | undefined
    beforeAll(async () => {
      server = await startTestApiServer(undefined, options)
    })
    afterAll(() => server?.stop())
    const running = () => {
      if (!server) throw new Error('the server has not started yet')
      return server
    }
    body({
      server: running,
      run: (command, options) => running().kubectl(command, options),
      output: (command, options) => running().kubectl.output(command, options),
      async failure(command, options) {
        const { code, stderr, stdout } = await running().kubectl(command, options)
        if (code === 0) throw new Error(`kubectl ${command} succeeded: ${stdout}`)
        return stderr
      },
    })
  })
}
