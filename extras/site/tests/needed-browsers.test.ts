import { expect, it } from 'vitest'
import { neededTools } from '#cli/test/needed-tools.ts'

it('npm test finds the browsers of a test that takes them from their list', () => {
  const file = 'extras/site/workers/engines.wire.test.ts'
  expect(neededTools([file], ['docker', 'chromium', 'firefox-esr'])).toEqual(['chromium', 'firefox-esr'])
})
