/**
 * `kubectl rollout`. The revisions of a Deployment are its ReplicaSets; those of a StatefulSet or DaemonSet are
 * ControllerRevisions.
 */
import type { ApiObject, ControllerRevision, Deployment, PodTemplateSpec, ReplicaSet } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { alignTabs } from '../columns.ts'
import { fail, type Program, waitUntil } from '../program.ts'
import { LAST_APPLIED } from './apply.ts'
import { change } from './change.ts'
import { podTemplate } from './describe/pod.ts'
import { render } from './describe/text.ts'
import { command, type Kubectl } from './kubectl.ts'
import { toJson } from './output.ts'
import { rolloutStatus } from './rollout-status.ts'
import { podSelectorOf, select } from './select.ts'
import { nameOf, type Target } from './types.ts'

const CHANGE_CAUSE = 'kubernetes.io/change-cause'

export const ROLLOUT: Record<string, Program> = {
  status: rollout('w|watch timeout=', async (kubectl, target) => {
    const { args, io } = kubectl
    let last = ''
    const isDone = () => {
      const { message, done } = rolloutStatus(kubectl.peek(target) ?? fail('object has been deleted'))
      if (message !== last) io.out(`${message}\n`)
      last = message
      return done || args.get('watch') === 'false'
    }
    if (!(await waitUntil(io, isDone, args.durationMs('timeout') || undefined)))
      fail('timed out waiting for the condition')
  }),
  history: rollout('revision=', async (kubectl, target) => {
    const revisions = await revisionsOf(kubectl, target.object)
    const wanted = kubectl.args.integer('revision')
    if (wanted) {
      const { template } =
        revisions.find(({ number }) => number === wanted) ?? fail('unable to find the specified revision')
      return kubectl.io.out(`${nameOf(target)} with revision #${wanted}\n${render(podTemplate(template))}\n`)
    }
    const rows = revisions.map(({ number, cause = '<none>' }) => `${number}\t${cause}\n`)
    kubectl.io.out(`${nameOf(target)} \n${alignTabs(`REVISION\tCHANGE-CAUSE\n${rows.join('')}`, 2)}\n`)
  }),
  undo: rollout('to-revision=', async (kubectl, target) => {
    const { metadata, spec } = target.object as Deployment
    if (metadata?.annotations?.[LAST_APPLIED]) kubectl.io.err(undoWarning(target))
    if (spec?.paused)
      fail("you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again")
    const revisions = await revisionsOf(kubectl, target.object)
    const wanted = kubectl.args.integer('to-revision')
    const found = wanted ? revisions.find(({ number }) => number === wanted) : revisions.at(-2)
    if (!found)
      fail(
        wanted
          ? `unable to find specified revision ${wanted} in history`
          : `no rollout history found for ${target.resource.singular} "${target.object.metadata?.name}"`,
      )
    const { 'pod-template-hash': _, ...labels } = found.template.metadata?.labels ?? {}
    const template = { metadata: { ...found.template.metadata, labels }, spec: found.template.spec }
    if (toJson(template) === toJson(spec?.template))
      return kubectl.report(target, `skipped rollback (current template already matches revision ${found.number})`)
    const body: object[] = [{ op: 'replace', path: '/spec/template', value: template }]
    // The old revision gets its own cause back, and not that of the change which is undone.
    const annotations = { ...target.object.metadata?.annotations, [CHANGE_CAUSE]: found.cause }
    if (target.resource.kind === 'Deployment')
      body.push({ op: 'add', path: '/metadata/annotations', value: annotations })
    await kubectl.request('PATCH', kubectl.pathOf(target), { body, contentType: 'application/json-patch+json' })
    kubectl.report(target, 'rolled back')
  }),
  restart: changing('restarted', (spec, { io }) => {
    if (spec.paused) fail("can't restart paused deployment (run rollout resume first)")
    const now = new Date(io.cluster.clock.now()).toISOString().replace(/\.\d+/, '')
    const { metadata } = spec.template
    spec.template.metadata = {
      ...metadata,
      annotations: { ...metadata?.annotations, 'kubectl.kubernetes.io/restartedAt': now },
    }
  }),
  pause: changing('paused', (spec) => Object.assign(spec, { paused: true })),
  resume: changing('resumed', (spec) => Object.assign(spec, { paused: undefined })),
}

function rollout(flags: string, run: (kubectl: Kubectl, target: Target) => Promise<void>): Program {
  return command({
    usage: 'TYPE NAME',
    flags: `l|selector= f|filename= ${flags}`,
    manager: 'kubectl-rollout',
    async run(kubectl) {
      for (const target of await select(kubectl, kubectl.args.words, true)) {
        if (!['Deployment', 'StatefulSet', 'DaemonSet'].includes(target.resource.kind))
          fail(`a ${target.resource.kind} has no rollouts`)
        await run(kubectl, target)
      }
    },
  })
}

function changing(verb: string, edit: (spec: NonNullable<Deployment['spec']>, kubectl: Kubectl) => unknown): Program {
  return rollout('', (kubectl, target) =>
    change(kubectl, target, (object) => edit((object as Deployment).spec!, kubectl), verb, `is already ${verb}`),
  )
}

/** Oldest first. */
async function revisionsOf(
  kubectl: Kubectl,
  owner: ApiObject,
): Promise<{ number: number; cause: string | undefined; template: PodTemplateSpec }[]> {
  const resource = owner.kind === 'Deployment' ? resources.replicaSets : resources.controllerRevisions
  const all = await kubectl.list<Pick<ReplicaSet, 'spec'> & ControllerRevision>(resource, owner.metadata?.namespace, {
    labelSelector: podSelectorOf(owner),
  })
  return all
    .filter(({ metadata }) => metadata?.ownerReferences?.some(({ uid }) => uid === owner.metadata?.uid))
    .map(({ metadata, spec, revision, data }) => ({
      number: revision ?? Number(metadata?.annotations?.['deployment.kubernetes.io/revision']),
      cause: metadata?.annotations?.[CHANGE_CAUSE],
      template: (spec ?? (data as ReplicaSet).spec)!.template!,
    }))
    .sort((a, b) => a.number - b.number)
}

function undoWarning({ resource, object }: Target): string {
  return (
    `Warning: resource ${resource.plural}/${object.metadata?.name} was previously managed with 'kubectl apply'. ` +
    `Rolling back will not update the ${LAST_APPLIED} annotation, which may cause unexpected behavior on future ` +
    "'kubectl apply' operations. Consider using 'kubectl apply' with your previous configuration file instead.\n"
  )
}
