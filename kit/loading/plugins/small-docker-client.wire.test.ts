import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, it, onTestFinished } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { startMockEngine } from '#tests/testing/mock-engine.ts'
import { bundle, REQUIRE } from '../bundle.mjs'
import { smallDockerClient } from './small-docker-client.mjs'

const PROGRAM = `import Docker from 'dockerode'
console.log(String(await new Docker().ping()))
process.emitWarning('Another warning')`

it('a bundled Docker client reaches a remote engine without a warning, and hides no other one', async () => {
  const engine = await startMockEngine()
  onTestFinished(engine.stop)
  const { text } = await bundle({
    runsIn: 'node',
    stdin: { contents: PROGRAM, resolveDir: repositoryRoot },
    banner: { js: REQUIRE },
    plugins: [smallDockerClient],
  })

  const running = promisify(execFile)(process.execPath, ['--input-type=module'], {
    env: { ...process.env, DOCKER_HOST: engine.address },
  })
  running.child.stdin!.end(text)

  const { stdout, stderr } = await running
  expect(stdout).toContain('OK')
  expect(stderr.match(/\w*Warning: .*/g)).toEqual(['Warning: Another warning'])
})
