/**
 * Records the decisions of kube-scheduler anew, for the situations that the recording already has.
 *
 * Each situation is built on a real API server, and removed afterwards. The decision is in the pod, but the scores are
 * only in the scheduler's log. Among equally good nodes, another run may choose another one.
 */
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import { recordedLines, writeRecordedLines } from '../files.ts'
import { type RealProgram, startRealApiServer } from '../real-programs.ts'
import { DECISIONS, type Decision, type Scores, type Situation } from './situations.ts'

const SCORE_LINE = /"Plugin scored node for pod".* plugin="(\w+)" node="([^"]+)" score=(\d+)/g

/** @param programs the folder with kube-apiserver and kube-scheduler */
export async function recordScheduler(programs: string): Promise<void> {
  // There are no controllers, which would create service accounts, and remove the taint of a new node.
  const admission = '--disable-admission-plugins=ServiceAccount,TaintNodesByCondition'
  await using server = await startRealApiServer(programs, [admission])
  const scheduler = server.start('kube-scheduler', [
    `--kubeconfig=${server.kubeconfig}`,
    '--leader-elect=false',
    '--secure-port=0',
    // These two files log the scores, and the nodes that the scheduler has seen.
    '--vmodule=schedule_one=10,eventhandlers=3',
  ])
  const recorded: Situation[] = []
  for (const situation of recordedLines<Situation>(DECISIONS)) {
    recorded.push({ ...situation, upstream: await decide(situation, server.client, scheduler) })
  }
  writeRecordedLines(DECISIONS, recorded)
}

async function decide(situation: Situation, client: ApiClient, scheduler: RealProgram): Promise<Decision> {
  const { id, nodes, existing, pod } = situation
  const logStart = scheduler.log().length
  const log = () => scheduler.log().slice(logStart)
  /** Nodes and pods reach the scheduler through different watches, so a pod could overtake its nodes. */
  const untilLoggedForEachNode = (line: string) =>
    scheduler.until(`it logged "${line}" in ${id}`, () => log().split(line).length > nodes.length)

  await Promise.all(nodes.map((node) => client.create(resources.nodes, node)))
  await untilLoggedForEachNode('Add event for node')
  await Promise.all(existing.map((other) => client.create(resources.pods, other)))
  const { metadata } = await client.create(resources.pods, pod)

  let decision: Decision | undefined
  await scheduler.until(`it decided ${id}`, async () => {
    decision = decisionIn(await client.get<Pod>(resources.pods, metadata))
    return decision !== undefined
  })
  const weightedScores = scoresIn(log())

  // The new pod goes first. Otherwise, it would be scheduled into the room that the others leave.
  await client.delete(resources.pods, metadata, { gracePeriodSeconds: 0 })
  await client.raw('DELETE', '/api/v1/namespaces/default/pods?gracePeriodSeconds=0')
  await client.raw('DELETE', '/api/v1/nodes')
  await untilLoggedForEachNode('Delete event for node')
  return { ...decision, ...(weightedScores && { weightedScores }) }
}

function decisionIn({ spec, status }: Pod): Decision | undefined {
  if (spec?.nodeName) return { node: spec.nodeName }
  const refusal = status?.conditions?.find(({ reason }) => reason === 'Unschedulable')
  return refusal && { unschedulable: refusal.message }
}

/** The nodes are sorted by name, so that equal scores give the same recording. */
function scoresIn(log: string): Scores | undefined {
  const lines = [...log.matchAll(SCORE_LINE)].map(([, plugin, node, score]) => ({
    plugin: plugin!,
    node: node!,
    score,
  }))
  if (lines.length === 0) return undefined
  const scores: Record<string, Record<string, number>> = {}
  for (const { plugin, node, score } of lines.toSorted((a, b) => a.node.localeCompare(b.node))) {
    scores[node] = { ...scores[node], [plugin]: Number(score) }
  }
  return scores
}
