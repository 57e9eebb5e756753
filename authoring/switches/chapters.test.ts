/** The chapters with switches agree with their stories and their stored runs. No cluster runs here. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { fileInLastPart } from '#course/guides/reading-path.ts'
import { readRecording, replaceSwitches } from '#course/switches/blocks.ts'
import { excerptOf, filled, manifestWith } from '#course/switches/manifest.ts'
import { settingsOf, sum } from '#course/switches/recording.ts'
import { switchesText } from '#course/switches/switches-text.ts'
import { runsOf, viewOf } from '#course/switches/view.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { parseYaml } from '#kit/yaml.ts'
import { readManifest } from '#simulation/read-manifest.ts'
import { outlineOf, STORIES } from './record.ts'

const recordingOf = (id: string) => readRecording(root, fileInLastPart(id))

describe.each(Object.entries(STORIES))('the chapter on %s', (id, story) => {
  const text = readFileSync(join(root, fileInLastPart(id)), 'utf8').replaceAll('\r\n', '\n')
  const recording = recordingOf(id)
  const settings = settingsOf(story.switches)

  it(`has a run for each of at most 27 settings (if not: npm run stubs -- --record ${id})`, () => {
    expect(outlineOf(recording)).toEqual(outlineOf(story))
    expect(settings.length).toBeLessThanOrEqual(27)
    expect(Object.keys(recording.runs)).toHaveLength(settings.length * story.situations.length)
  })

  it('shows its stored runs as text (if not: npm run stubs)', () => {
    expect(replaceSwitches(text, root, fileInLastPart(id), switchesText)).toBe(text)
  })

  it('begins with a setting that misses the goal, and answers with one that meets it', () => {
    const views = text.match(/(?<=<!-- switches: )(goal|all).*(?= -->)/g)!.map((words) => viewOf(recording, words))
    const verdicts = views.map((view) => runsOf(view, view.discussed[0]!).every(({ meetsGoal }) => meetsGoal))
    expect(verdicts).toEqual([false, true])
  })

  it('shows valid YAML for each setting, which is a part of the whole manifest', () => {
    for (const setting of settings) {
      const lines = excerptOf(story, story.switches).flatMap((line) => filled(line, setting))
      const objects = readManifest(manifestWith(story, setting), 'the manifest')
      const excerpts = lines.join('\n').split('\n---\n')
      for (const excerpt of excerpts) {
        // A key whose only switch is off has no value in the excerpt.
        const fields = JSON.parse(JSON.stringify(parseYaml(excerpt), (_, value) => value ?? undefined))
        expect(objects.find(({ kind }) => kind === fields.kind)).toMatchObject(fields)
      }
    }
  })
})

it('no setting sends each invoice exactly once after an eviction', () => {
  const view = viewOf(recordingOf('jobs'), 'eviction')
  const runs = settingsOf(view.recording.switches).flatMap((setting) => runsOf(view, setting))
  const duplicates = runs.filter(({ good }) => sum(good) === 30).map(({ bad }) => sum(bad))
  expect(Math.min(...duplicates)).toBe(1)
})

it.each([
  ['hung', 'replace "hung" with: slow, hang, database, all, goal'],
  ['hang ready=none', 'replace "ready" with: readiness, liveness, startup'],
  ['hang startup=none,/health', 'replace "/health" with: none, /alive'],
])('explains the mistake in the comment "switches: %s"', (words, message) => {
  expect(() => viewOf(recordingOf('probes'), words)).toThrow(message)
})
