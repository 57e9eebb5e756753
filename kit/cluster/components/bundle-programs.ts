/** The programs of a cluster, bundled in its directory. A second start finds the bundles of the first one. */

import { join } from 'node:path'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFolder } from '#kit/system/junk-files.ts'
import { withSlashes } from '#loading/component-sources.ts'
import { LAB_OF } from '#loading/lab-of.ts'
import type { BundledCode, OwnTexts } from '#loading/own-texts.ts'
import { ensurePrograms } from '#loading/programs.ts'
import { type ClusterDirectory, readJsonFile } from '../data/cluster-directory.ts'
import { isAllSmall, type SmallLabs } from '../small/small-cluster.ts'
import { type ComponentOptions, type Program, programsOf, sourceOf } from './components.ts'

/** The options of a cluster that decide which code it runs. */
export interface CodeOptions
  extends Pick<
    ComponentOptions,
    'small' | 'wholeRaft' | 'runtime' | 'proxyMode' | 'schedulerConfig' | 'etcdEndpoints' | 'cloud'
  > {
  readonly mine?: string | undefined
  readonly ownFiles?: readonly string[] | undefined
  readonly without?: readonly Program[] | undefined
}

/** Throws with the file and line of a syntax error. By default, it bundles all programs from the files on the disk. */
export async function bundlePrograms(
  directory: ClusterDirectory,
  { mine, small, wholeRaft, ownFiles, runtime }: CodeOptions,
  { programs = programsOf({ small, runtime }), texts }: { programs?: readonly Program[]; texts?: OwnTexts } = {},
): Promise<void> {
  const sources = programs.map((program) => sourceOf(program, { small, wholeRaft }))
  const only = ownFiles ?? (mine && small ? filesInUse(small) : undefined)
  await ensurePrograms({ programs: sources, directory: directory.programs, mine, only, texts })
}

export function programsInUse({ small, runtime, without = [], etcdEndpoints }: CodeOptions): Program[] {
  return programsOf({ small, runtime }).filter(
    (program) => !without.includes(program) && !(program === 'etcd' && etcdEndpoints),
  )
}

/** What the program's bundle has now. Undefined if it has no file of the learner's labs. */
export function codeOfProgram(
  directory: ClusterDirectory,
  program: Program,
  options: CodeOptions,
): BundledCode | undefined {
  if (!options.mine) return undefined
  const code = readJsonFile<BundledCode>(join(directory.programs, `${sourceOf(program, options)}.own.json`))
  if (!code || Object.keys(code.files).length === 0) return undefined
  const unused = filesSwitchedOff(options)
  // Its only other caller is the search in clusters of more than 100 nodes.
  if (!code.functions.some((name) => name.endsWith(':schedulePod')))
    unused.push('labs/03-scheduler/src/scheduling-cycle.ts:pickNode')
  return { ...code, functions: code.functions.filter((name) => !unused.some((prefix) => name.startsWith(prefix))) }
}

/** The functions in the learner's files that some component can call. */
export function runningFunctions(directory: ClusterDirectory, options: CodeOptions): string[] {
  return programsInUse(options).flatMap((program) => codeOfProgram(directory, program, options)?.functions ?? [])
}

/** The files of the learner's labs that some component contains, or would contain in the place of ours. */
export function filesInPrograms(directory: ClusterDirectory, options: CodeOptions): string[] {
  const filesOf = (program: Program) => Object.keys(codeOfProgram(directory, program, options)?.files ?? {})
  return [...new Set(programsInUse(options).flatMap(filesOf))]
}

/** A program contains these files, but calls them only with certain options. */
function filesSwitchedOff({ runtime, proxyMode, schedulerConfig, cloud, wholeRaft, small }: CodeOptions): string[] {
  const files: string[] = []
  if (wholeRaft) files.push('labs/01-etcd-raft/src/raft/')
  // The big cluster keeps its own Deployment controller.
  if (!isAllSmall(small)) files.push('labs/04-controllers/src/small-deployments.ts')
  if (cloud) files.push('labs/04-controllers/src/cloud/load-balancer.ts')
  if (!schedulerConfig) files.push('labs/03-scheduler/src/own-plugin.ts')
  if (runtime !== 'docker') files.push('labs/05-kubelet/src/docker-runtime.ts')
  if (runtime === 'fake') files.push('labs/06-kube-proxy/src/stale-flows.ts')
  if (runtime === 'fake' || proxyMode !== 'nftables') files.push('labs/06-kube-proxy/src/nftables.ts')
  const idle =
    proxyMode === 'ipvs' ? ['affinity.ts', 'cluster-ip.ts:balancingRules', 'cluster-ip.ts:endpointRules'] : ['ipvs.ts']
  files.push(...idle.map((name) => `labs/06-kube-proxy/src/${name}`))
  return files
}

export function programFile(
  directory: ClusterDirectory,
  program: Program,
  options: Pick<CodeOptions, 'small' | 'wholeRaft'> = {},
): string {
  return join(directory.programs, `${sourceOf(program, options)}.mjs`)
}

/** A small component and a whole Raft need no other step. So the learner's other files of its lab, which may be half done, stay out. */
function filesInUse(small: SmallLabs): string[] {
  return Object.values(LAB_OF).flatMap((lab) =>
    listFolder(join(repositoryRoot, 'solutions', lab), { recursive: true })
      .filter((file) => /^(small-|whole-raft\.)/.test(file) || !small.includes(Number.parseInt(lab, 10)))
      .map((file) => `labs/${lab}/src/${withSlashes(file)}`),
  )
}
