/**
 * How Vitest runs the groups of `test-lists.ts`.
 *
 * Test files share a few processes, each of which loads a module only once. Exceptions are files that replace modules.
 * The tests with Docker run one file at a time; the slow ones run beside other slow tests.
 */
import { availableParallelism } from 'node:os'
import { defaultExclude, type TestProjectInlineConfiguration, type ViteUserConfig } from 'vitest/config'
import { BaseSequencer, type TestSpecification } from 'vitest/node'
import { JUNK_FILES } from '#kit/system/junk-files.ts'
import { learnersFiles } from '#loading/component-sources.ts'
import { SHORT_RUN_FLAGS } from '#loading/node-flags.ts'
import { FILES_LEFT_OUT } from './samples.ts'
import { keptTestsPattern } from './sampling.ts'
import { alone, docker, everything, LONG, LONGEST, slow, slowInstalls, slowPages, slowShared } from './test-lists.ts'

/** The longest first, so that no CPU waits at the end. */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const place = ({ moduleId }: TestSpecification) => {
      const listed = LONGEST.findIndex((end) => moduleId.endsWith(end))
      if (listed >= 0) return listed
      return LONGEST.length + (LONG.test(moduleId) ? 0 : 1)
    }
    const sorted = await super.sort(files)
    return sorted.sort((a, b) => place(a) - place(b))
  }
}

/** Most of these tests wait for sockets and for other processes: with a worker per CPU, half the machine would sleep. */
const maxWorkers = 2 * availableParallelism()
/** Some slow tests wait for minutes of real time. Others keep all CPUs busy. */
const slowWorkers = availableParallelism() + 2
/** A browser alone keeps more than one CPU busy. */
const pageWorkers = availableParallelism() + 1

/** See kit/testing/timeout-factor.ts. */
const TIMEOUT_FACTOR = 20

/** Tests of the solutions need no plugin, so Node imports their modules itself. */
const byNode = process.env.LAB_MINE
  ? {}
  : {
      experimental: { viteModuleRunner: false, nodeLoader: false },
      execArgv: ['--import', new URL('../loading/register.mjs', import.meta.url).href],
    }

/** The configuration for all tests. The tests of the labs named in `ownLabs` run only in `ownProjects`. */
export function withKitTests(
  ownLabs: readonly { name: string }[],
  ownProjects: readonly TestProjectInlineConfiguration[],
): ViteUserConfig {
  return {
    plugins: [learnersFiles(process.env.LAB_MINE)],
    test: {
      exclude: [
        ...defaultExclude,
        ...JUNK_FILES.map((name) => `**/${name}`),
        ...(process.env.TEST_SAMPLES_LOG ? FILES_LEFT_OUT : []),
        ...ownLabs.map(({ name }) => `labs/${name}/tests/**`),
      ],
      ...(process.env.TEST_SAMPLES_LOG && { testNamePattern: keptTestsPattern() }),
      pool: 'forks',
      execArgv: [...SHORT_RUN_FLAGS],
      sequence: { sequencer: LongestFirst },
      // No test depends on how fast the machine is; a busy one must not make it red.
      // A test that hangs ends after four minutes, though.
      testTimeout: 12_000 * TIMEOUT_FACTOR,
      hookTimeout: 12_000 * TIMEOUT_FACTOR,
      expect: { poll: { timeout: 10_000 * TIMEOUT_FACTOR } },
      // Only `slowInstalls` use the network. More certificate authorities would double the start of each process.
      env: { TEST_TIMEOUT_FACTOR: `${TIMEOUT_FACTOR}`, NODE_EXTRA_CA_CERTS: '' },
      projects: [
        ...ownProjects,
        {
          extends: true,
          test: {
            name: 'alone',
            include: alone,
            maxWorkers: availableParallelism(),
            sequence: { groupOrder: 4 },
          },
        },
        {
          extends: true,
          test: {
            ...byNode,
            name: 'shared',
            include: everything,
            exclude: [...alone, ...docker, ...slow, ...slowShared, ...slowPages, ...slowInstalls],
            isolate: false,
            maxWorkers,
            sequence: { groupOrder: 1 },
          },
        },
        {
          extends: true,
          test: {
            ...byNode,
            name: 'slow',
            include: slow,
            maxWorkers: slowWorkers,
            sequence: { groupOrder: 3 },
          },
        },
        {
          extends: true,
          test: {
            ...byNode,
            name: 'slow-pages',
            include: slowPages,
            isolate: false,
            maxWorkers: pageWorkers,
            sequence: { groupOrder: 5 },
          },
        },
        {
          extends: true,
          test: {
            ...byNode,
            name: 'slow-installs',
            include: slowInstalls,
            env: { NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '' },
            maxWorkers: pageWorkers,
            sequence: { groupOrder: 5 },
          },
        },
        {
          extends: true,
          test: {
            ...byNode,
            name: 'slow-shared',
            include: slowShared,
            isolate: false,
            maxWorkers: slowWorkers,
            sequence: { groupOrder: 3 },
          },
        },
        {
          extends: true,
          test: {
            ...byNode,
            name: 'docker',
            include: docker,
            exclude: slow,
            isolate: false,
            fileParallelism: false,
            sequence: { groupOrder: 2 },
          },
        },
      ],
    },
  }
}
