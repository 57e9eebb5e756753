/**
 * The Vitest projects of `npm test`. `test-tags.ts` says which project a test file belongs to.
 *
 * Most test files share a few processes, each of which loads a module only once. The tests with Docker run one file at a
 * time; the slow ones run beside other slow tests.
 */
import { availableParallelism } from 'node:os'
import { relative } from 'node:path'
import {
  defaultExclude,
  mergeConfig,
  type TestProjectInlineConfiguration,
  type TestTagDefinition,
  type ViteUserConfig,
} from 'vitest/config'
import { BaseSequencer, type ProjectConfig, type TestSpecification } from 'vitest/node'
import { repositoryRoot } from '#kit/repository-root.ts'
import { JUNK_FILES } from '#kit/system/junk-files.ts'
import { learnersFiles, withSlashes } from '#loading/component-sources.ts'
import { SHORT_RUN_FLAGS } from '#loading/node-flags.ts'
import { NO_MODULE_CACHE } from './no-module-cache.ts'
import { type ProjectName, readTestFiles, TAGS, type TestFile } from './test-tags.ts'
import { LONGEST_WAIT_MS } from './timeout-factor.ts'

/** See kit/testing/timeout-factor.ts. */
const TIMEOUT_FACTOR = 20
const CPUS = availableParallelism()
const LAB_TESTS = 'labs/*/tests/**/*.test.ts'
const LAB_TESTS_WITH_DOCKER = 'labs/*/tests/**/*.docker.test.ts'

/**
 * Node imports the modules itself, which is much quicker, and its hook knows LAB_MINE, too. `vi.mock` needs Vite, though,
 * and so does a learner's `npx vitest`, which reruns tests after a save.
 */
const LOADED_BY_NODE: ProjectConfig =
  process.env.LAB_MINE && !process.env.TEST_SOLUTIONS
    ? {}
    : {
        experimental: { viteModuleRunner: false, nodeLoader: false },
        execArgv: ['--import', new URL('../loading/register.mjs', import.meta.url).href],
      }
/** Some slow tests wait for minutes of real time. Others keep all CPUs busy. */
const SLOW: ProjectConfig = { maxWorkers: CPUS + 2, sequence: { groupOrder: 3 } }
/**
 * Containers change the machine's network addresses, and Chromium then cancels requests, even to 127.0.0.1
 * (ERR_NETWORK_CHANGED). There are fewer workers, because a browser alone keeps more than one CPU busy.
 */
const AFTER_DOCKER: ProjectConfig = { maxWorkers: CPUS + 1, sequence: { groupOrder: 5 } }

const PROJECTS: Readonly<Record<ProjectName, ProjectConfig>> = {
  shared: {
    ...LOADED_BY_NODE,
    include: [LAB_TESTS],
    exclude: [LAB_TESTS_WITH_DOCKER],
    isolate: false,
    // Most of these tests wait for sockets and for other processes: with a worker per CPU, half the machine would sleep.
    maxWorkers: 2 * CPUS,
    sequence: { groupOrder: 1 },
  },
  docker: {
    ...LOADED_BY_NODE,
    include: [LAB_TESTS_WITH_DOCKER],
    isolate: false,
    fileParallelism: false,
    sequence: { groupOrder: 2 },
  },
  alone: { maxWorkers: CPUS, sequence: { groupOrder: 4 } },
  slow: { ...LOADED_BY_NODE, ...SLOW },
  'slow-shared': { ...LOADED_BY_NODE, ...SLOW, isolate: false },
  'slow-mocks': SLOW,
  'slow-pages': {
    ...LOADED_BY_NODE,
    ...AFTER_DOCKER,
    isolate: false,
    // Each look at a page passes through three processes.
    expect: { poll: { interval: 100 } },
  },
  'slow-installs': {
    ...LOADED_BY_NODE,
    ...AFTER_DOCKER,
    // The registry may be behind a proxy with a certificate authority of its own.
    env: { NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? '' },
  },
}

/** The configuration for all tests. The tests of the labs named in `ownLabs` run only in `ownProjects`. */
export function withKitTests(
  ownLabs: readonly { name: string }[],
  ownProjects: readonly TestProjectInlineConfiguration[],
): ViteUserConfig {
  const isSampled = Boolean(process.env.TEST_SAMPLES_LOG)
  const files = readTestFiles(repositoryRoot).filter(({ tags }) => !(isSampled && tags.includes('not-sampled')))
  const common: ProjectConfig = {
    exclude: [
      ...defaultExclude,
      ...JUNK_FILES.map((name) => `**/${name}`),
      ...ownLabs.map(({ name }) => `labs/${name}/tests/**`),
    ],
    tags: defineTags(isSampled),
    pool: 'forks',
    // This is the default. Unless it is stated, Vitest advises against it after a run.
    isolate: true,
    ...NO_MODULE_CACHE,
    execArgv: [...SHORT_RUN_FLAGS],
    // No test depends on how fast the machine is; a busy one must not make it red.
    // A test that hangs ends after four minutes, though.
    testTimeout: 12_000 * TIMEOUT_FACTOR,
    hookTimeout: 12_000 * TIMEOUT_FACTOR,
    expect: { poll: { timeout: LONGEST_WAIT_MS } },
    env: {
      TEST_TIMEOUT_FACTOR: `${TIMEOUT_FACTOR}`,
      // More certificate authorities would double the start of each process.
      NODE_EXTRA_CA_CERTS: '',
      // kubectl and esbuild are written in Go. They end so soon that it does not pay to collect their garbage often.
      GOGC: '400',
      // A command that a test starts must set this up itself, as it does for a learner.
      NODE_COMPILE_CACHE: '',
    },
  }
  // Without `extends: false`, Vitest would load this configuration, and so read all test files, again for each project.
  const projects = Object.entries(PROJECTS).map(([name, settings]): TestProjectInlineConfiguration => {
    const include = files.filter(({ project }) => project === name).map(({ path }) => path)
    return {
      extends: false,
      plugins: [learnersFiles(process.env.LAB_MINE)],
      test: mergeConfig({ ...common, name, include }, settings),
    }
  })
  return { test: { ...common, sequence: { sequencer: longestFirst(files) }, projects: [...ownProjects, ...projects] } }
}

/** Vitest refuses a tag that is not defined here. */
export function defineTags(isSampled: boolean): TestTagDefinition[] {
  return Object.entries(TAGS).map(([name, description]) => ({
    name: name as TestTagDefinition['name'],
    description,
    ...(isSampled && name === 'not-sampled' && { skip: true }),
  }))
}

/** Long files begin first, so that no CPU waits at the end. */
function longestFirst(files: readonly TestFile[]): typeof BaseSequencer {
  const tagsByPath = new Map(files.map(({ path, tags }) => [path, tags]))
  const rank = ({ moduleId }: TestSpecification): number => {
    const tags = tagsByPath.get(withSlashes(relative(repositoryRoot, moduleId))) ?? []
    if (tags.includes('early')) return 0
    return tags.includes('own-process') || /\.(wire|docker)\.test\.ts$/.test(moduleId) ? 1 : 2
  }
  return class extends BaseSequencer {
    override async sort(specifications: TestSpecification[]): Promise<TestSpecification[]> {
      const sorted = await super.sort(specifications)
      return sorted.sort((a, b) => rank(a) - rank(b))
    }
  }
}
