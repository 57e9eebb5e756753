/**
 * @module-tag slow
 * @module-tag own-process
 */
import { join } from 'node:path'
import { beforeEach, describe, expect } from 'vitest'
import { readCatalog } from '#course/catalog.ts'
import { readMutants } from '#course/mutants.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { createCore } from '#pages/raft-trace/scenario-test.ts'
import { loadCore } from '#simulators/raft/load-core.ts'
import { LAST_FEW } from '#simulators/raft/recorder.ts'
import { type CreateCore, playScenario } from '#simulators/raft/scenario.ts'
import { soakScenario } from '#simulators/raft/scenarios/soak.ts'
import { seeds } from '#simulators/random.ts'
import { labTest } from '#testing/lab-test.ts'
import { onlyForOurSolution } from '#testing/our-solution.ts'
import { sample } from '#testing/sampling.ts'
import { forgetsItsVote, sendsBeforeItsDisk } from './careless-cores.ts'

/** Mistakes of the core that break a promise, found within so many seeds; most with the first few. */
const FOUND_WITHIN: Readonly<Record<string, number>> = {
  'votes-twice-in-a-term': 20,
  'ignores-how-complete-the-log-is': 20,
  'longer-log-wins': 60,
  'majority-of-answers': 20,
  'truncates-matching-entries': 20,
  'skips-the-consistency-check': 40,
  'accepts-beyond-what-was-sent': 60,
  'half-is-enough': 60,
  'applies-before-commit': 20,
  'commit-index-goes-back': 20,
  'frees-its-vote-in-the-same-term': 60,
  'installs-an-old-snapshot': 60,
  'reads-from-a-deposed-leader': 120,
  'takes-effect-when-appended': 60,
  'learner-counts-in-the-quorum': 60,
  'one-answer-is-enough': 120,
}

// These tests judge the soak itself. The mutants are changes of our files, and the limits were measured with our core.
beforeEach(() => onlyForOurSolution(1, 'that certain seeds show a planted mistake'))

describe('a soak', () => {
  const words = {
    rule: 'A test that passes wrong code is a defect.',
    source: 'authoring/mutants/01-etcd-raft.yaml',
  }
  const { mutants } = readMutants(
    root,
    readCatalog().filter(({ number }) => number === 1),
  )

  const sampledMutants = sample(Object.entries(FOUND_WITHIN), { of: 'mutants', first: 4 }, ([name]) => name)
  for (const [name, limit] of sampledMutants) {
    const mutant = mutants.find((each) => each.name === name)
    labTest(`finds the mutant ${name}`, { ...words, scenario: mutant?.mistake ?? 'It is gone.' }, async () => {
      expect(mutant, `a mutant of the name ${name}`).toBeDefined()
      expectFound(await loadCore({ replaced: { path: join(root, mutant!.file), source: mutant!.source } }), limit)
    })
  }

  labTest(
    'finds a disk that forgets the vote',
    { ...words, scenario: 'After a crash, a member votes a second time in the same term.' },
    () => expectFound(forgetsItsVote(createCore), 60),
  )

  labTest(
    'finds messages that are sent before the state is on disk',
    { ...words, scenario: 'A member sends its messages, and writes its state to disk only with the next step.' },
    () => expectFound(sendsBeforeItsDisk(createCore), 60),
  )
})

function expectFound(create: CreateCore, limit: number): void {
  const seed = seeds(limit).find((each) => playScenario(soakScenario, each, create, LAST_FEW).error !== undefined)
  expect(seed, `a seed among the first ${limit} that shows the mistake`).toBeDefined()
}
