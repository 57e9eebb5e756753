import { Session } from 'node:inspector'
import { SourceMap } from 'node:module'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createLoader } from './load-in-node.ts'

const FILE = 'labs/03-scheduler/src/with-breakpoint.ts'

it("tells a debugger the line of the learner's own file", async ({ onTestFinished }) => {
  const session = new Session()
  session.connect()
  onTestFinished(() => session.disconnect())
  const maps = new Map<string, string | undefined>()
  const stops: unknown[] = []
  session.on('Debugger.scriptParsed', ({ params }) => maps.set(params.scriptId, params.sourceMapURL))
  session.on('Debugger.paused', ({ params }) => {
    const { scriptId, lineNumber, columnNumber = 0 } = params.callFrames[0]!.location
    const map = JSON.parse(atob(maps.get(scriptId)?.split(',')[1] ?? ''))
    stops.push(new SourceMap(map).findEntry(lineNumber, columnNumber))
  })
  session.post('Debugger.enable')

  await createLoader(repositoryRoot, FILE).load('interface Pod {\n  name: string\n}\ndebugger\nexport {}\n')

  expect(stops).toMatchObject([{ originalSource: pathToFileURL(join(repositoryRoot, FILE)).href, originalLine: 3 }])
})
