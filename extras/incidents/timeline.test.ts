import MarkdownIt from 'markdown-it'
import { expect, it } from 'vitest'
import { renderMarkdown } from '#course/guides/render-markdown.ts'
import type { Write } from '#simulation/journal.ts'
import { createPaint } from '#terminal/paint.ts'
import { debriefText } from './debrief.ts'
import { demand } from './incident.ts'
import { INCIDENTS } from './list.ts'
import { type Run, scenarioOf } from './start.ts'
import { Timeline } from './timeline.ts'

const MESSAGE = 'a\n```\n# MINE\n![x](x)\n```\u001b]0;title\u0007<details><summary>a</summary># MINE</details>'

it('keeps the message of an Event as text, in a page and in a terminal', () => {
  const timeline = new Timeline()
  const after = { type: 'Warning', reason: 'Mine', message: MESSAGE, involvedObject: { kind: 'Pod', name: 'p' } }
  timeline.addWrite({ atMs: 0, by: 'user', resource: 'events', name: 'e', after } as unknown as Write)
  const incident = INCIDENTS[0]!
  const text = debriefText({ incident, timeline, scenario: scenarioOf(incident, 5).scenario } as Run)
  expect(text).toContain('# MINE')
  expect(new MarkdownIt().render(text)).not.toMatch(/<h1>|<img/)
  const lines = renderMarkdown(text, createPaint(false), 100)
  expect(lines.filter((line) => line.includes('MINE'))).toEqual([expect.stringContaining('reports Mine')])
  expect(lines.join('')).not.toContain('\u001b')
})

it('keeps a problem of the check on one line, without escape sequences', () => {
  expect(() => demand(false, 'a\n\u001b[2Jb')).toThrow(/^a \[2Jb$/)
})

it('keeps the first and the last lines of a long attempt', () => {
  const timeline = new Timeline()
  for (let at = 0; at < 1_000; at++) timeline.add(at, `line ${at}`)
  const texts = timeline.moments.map(({ text }) => text)
  expect([texts[0], texts[50], texts.at(-1)]).toEqual(['line 0', '(800 lines are left out here.)', 'line 999'])
})
