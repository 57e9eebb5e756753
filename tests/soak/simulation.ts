/** `npm run soak -- simulation`: plays the scenario of one seed. A run that breaks a rule is made short, and told. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import yaml from 'js-yaml'
import { repositoryRoot } from '#kit/repository-root.ts'
import { parseMine } from '#loading/component-sources.ts'
import { failurePage } from '#pages/simulated-run/record-failure.ts'
import { createCluster } from '#simulation/cluster.ts'
import { shrink } from '#simulation/faults/shrink.ts'
import { describeWrite, writesBehind } from '#simulation/rules/explain.ts'
import type { Rule, Violation } from '#simulation/rules/rule.ts'
import { playScenario, type Run } from '#simulation/workloads/scenario.ts'
import { fileOf } from '#simulation/workloads/step.ts'
import type { Finding, SeedOptions } from './target.ts'

/** With `steps`, it does not shrink the run. */
export async function trySimulation(seed: number, { steps, onCounts }: SeedOptions = {}): Promise<Finding | undefined> {
  const whole = await playScenario(seed, steps)
  onCounts?.(whole.counts)
  if (!whole.violation) return undefined
  const run = steps ? whole : await shrink(whole, (fewer) => playScenario(seed, fewer))
  const mine = process.env.LAB_MINE
  const flags = `--from ${seed} --seeds 1 --steps ${run.steps.join() || 'none'}${mine ? ` --mine ${mine}` : ''}`
  const ownLabs = parseMine(mine)
  const report = describeFailure(run, run.violation!, ownLabs)
  const withOurs = `To try the same seed with our solutions, run: npm run soak -- simulation --from ${seed} --seeds 1`
  const sentence = ownLabs.length > 0 ? `${report}\n\n${withOurs}` : report
  return { seed, sentence, page: await saveRun(run), replay: `npm run soak -- simulation ${flags}` }
}

/** @param ownLabs the labs whose code is the learner's */
export function describeFailure(run: Run, violation: Violation, ownLabs: readonly number[]): string {
  const { rule, message, atMs } = violation
  const commands = withoutWaits(run.commands)
  const sections: [string, string[]][] = [
    [
      'What happened',
      commands.map(({ atMs, text, refusal }) => at(atMs, refusal ? `${text}  # refused: ${refusal}` : text)),
    ],
    ['What went wrong', [at(atMs, message)]],
    [`Broken rule (${rule.name})`, [`${rule.statement}.`, ...(rule.exception ? [`Allowed: ${rule.exception}`] : [])]],
    [
      'The writes that led there',
      writesBehind(violation, run.cluster).map((write) => at(write.atMs, describeWrite(write))),
    ],
    [`Where to look${ownLabs.length > 0 ? ' in your code' : ''}`, placesToLook(rule, ownLabs)],
  ]
  const shown = sections.filter(([, lines]) => lines.length > 0)
  return shown.map(([title, lines]) => [title, ...lines.map((line) => `  ${line}`)].join('\n')).join('\n\n')
}

const withoutWaits = (commands: Run['commands']) =>
  commands.filter(({ moves }) => moves.some(({ type }) => type !== 'wait'))

const at = (ms: number, text: string) => `${(ms / 1000).toFixed(3).padStart(9)} s  ${text}`

function placesToLook({ keptBy }: Rule, ownLabs: readonly number[]): string[] {
  return keptBy.flatMap((place) => {
    const [, lab = '', file, symbol] = /^([^/]+)\/(.+)#(.+)$/.exec(place) ?? []
    if (ownLabs.length === 0) return `${symbol} in solutions/${lab}/${file}`
    return ownLabs.includes(Number.parseInt(lab, 10)) ? `${symbol} in labs/${lab}/src/${file}` : []
  })
}

/**
 * Writes the manifests that the commands name, all writes, and a page. Returns the page's path from the repository's
 * root.
 */
async function saveRun({ seed, options, manifests, commands, cluster, violation }: Run): Promise<string> {
  const folder = `.lab/traces/simulation-seed-${seed}`
  const save = (name: string, text: string) => writeFileSync(join(repositoryRoot, folder, name), text)
  mkdirSync(join(repositoryRoot, folder), { recursive: true })
  for (const manifest of manifests) {
    const isUsed = commands.some(({ text }) => text.endsWith(fileOf(manifest)))
    if (isUsed) save(fileOf(manifest), yaml.dump(manifest.object, { noRefs: true }))
  }
  const writes = cluster.journal.writes.filter(({ resource }) => resource !== 'leases')
  save('writes.txt', writes.map((write) => `${at(write.atMs, describeWrite(write))}\n`).join(''))
  save('moves.json', JSON.stringify(cluster.moves))
  const failure = {
    title: `Simulation, seed ${seed}`,
    moves: cluster.moves,
    commands: withoutWaits(commands),
    violation: violation!,
  }
  const again = await createCluster(options)
  const page = await failurePage(again, failure).finally(again.recordUnhandledRejections())
  if (page) save('index.html', page)
  return `${folder}/${page ? 'index.html' : ''}`
}
