/** Pods stay Pending. The scheduler's event says why each node is out of the question. */
import type { Node } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { demand, type Incident } from '../../incident.ts'
import { app } from '../../parts/app.ts'
import { drawCompany } from '../../parts/companies.ts'
import { containerOf, demandNewPods, demandReplicas, openForCustomers, podsOf } from '../../parts/demands.ts'
import { CONTAINER, deployment, POD, patchCommand, service } from '../../parts/manifests.ts'

export const incident: Incident<'requests' | 'label' | 'taint'> = {
  id: 'pending-pods',
  title: 'Pods stay Pending',
  kind: 'workload',
  minutes: 10,
  lab: 3,
  causes: ['requests', 'label', 'taint'],
  plan(cause, random) {
    const { namespace, front, requests, oldTag, newTag, image, route } = drawCompany(random)
    const replicas = 2 + random.below(3)
    const reserved = `node-${1 + random.below(3)}`
    const others = ['node-1', 'node-2', 'node-3'].filter((name) => name !== reserved).join(' ')
    const millicores = random.pick([250, 300, 500])
    const label = random.pick(['disk', 'storage'])
    const taint = random.pick(['maintenance', 'kernel-update'])
    const release = (tag: string, cpu = `${millicores}m`) =>
      deployment(front, image(front, tag), {
        replicas,
        spec: { strategy: { type: 'Recreate' } },
        pod: { nodeSelector: { [label]: 'ssd' } },
        container: { resources: { requests: { cpu, memory: '128Mi' } } },
      })
    const story = {
      requests: {
        cause: `The release asks for ${millicores} processors for each pod, not for ${millicores}m: the "m" for thousandths is missing. No node has so many.`,
        event: 'Insufficient cpu',
        next: { command: `kubectl describe deployment ${front}`, shows: `${millicores}\n` },
        meaning: `Each pod requests ${millicores} whole processors.`,
        repair: `kubectl set resources deployment ${front} --requests=cpu=${millicores}m`,
        prevention: 'A LimitRange with a maximum refuses such a pod at once, with a clear message.',
        step: '3.3',
      },
      label: {
        cause: `The pods select nodes with ${label}=ssd. In the maintenance, the nodes got the label ${label}=SSD, and labels are case-sensitive.`,
        event: "didn't match Pod's node affinity/selector",
        next: { command: 'kubectl get nodes --show-labels', shows: `${label}=SSD` },
        meaning: `The free nodes have ${label}=SSD, and the pods ask for ${label}=ssd.`,
        repair: `kubectl label nodes ${others} ${label}=ssd --overwrite`,
        prevention:
          'Let the tool that makes the nodes set their labels. Running pods hide a wrong label until they are replaced.',
        step: '3.5',
      },
      taint: {
        cause: `The maintenance left the taint ${taint}:NoSchedule on two nodes. It lets running pods stay, so nobody noticed it before the release.`,
        event: 'untolerated taint',
        next: { command: 'kubectl describe nodes | grep Taints', shows: taint },
        meaning: `Two nodes still have the taint ${taint}.`,
        repair: `kubectl taint nodes ${others} ${taint}-`,
        prevention: 'End each maintenance with a test that a new pod starts on the node.',
        step: '3.4',
      },
    }[cause]

    return {
      namespace,
      report: `No ${requests} get through since we released ${front} ${newTag}, right after this morning's maintenance of the machines. Its pods just do not start.

Get all ${replicas} replicas running. Keep off ${reserved}: it belongs to the accounting team. And every pod here must have a CPU request.`,
      hints: [
        'A pod without a node has not got past the scheduler. The scheduler explains itself in events.',
        'Run `kubectl describe pod` on one of them. The event counts the nodes by the reason why they do not fit. Which reason is not meant to be there?',
        story.cause,
      ],
      cluster: { images: { [image(front)]: app(), [image(front, newTag)]: app() } },
      routes: [route(front)],
      async setUp(stage) {
        await stage.run(
          `kubectl label nodes --all ${label}=ssd; kubectl taint node ${reserved} team=accounting:NoSchedule`,
        )
        await stage.apply(release(oldTag), service(front))
        await openForCustomers(stage)
        stage.note('The machines are maintained.')
        if (cause === 'label') await stage.run(`kubectl label nodes ${others} ${label}=SSD --overwrite`)
        if (cause === 'taint') await stage.run(`kubectl taint nodes ${others} ${taint}=true:NoSchedule`)
        await stage.cluster.run(5_000)
        stage.note(`${front} ${newTag} is released. Its strategy is Recreate, so the old pods go first.`)
        await stage.apply(release(newTag, cause === 'requests' ? `${millicores}` : undefined))
        await stage.cluster.run(20_000)
      },
      async check(stage) {
        await demandReplicas(stage, front, replicas)
        const { cpu = '0' } = containerOf(stage, front).resources?.requests ?? {}
        demand(cpu !== '0', `The pods of ${front} do not say how much processor time they need.`)
        const { taints = [] } = stage.cluster.get<Node>(resources.nodes, reserved)?.spec ?? {}
        demand(
          taints.some(({ key }) => key === 'team'),
          `${reserved} is no longer reserved for the accounting team.`,
        )
        await demandNewPods(stage, front, replicas)
        const isIntruding = podsOf(stage, front).some(({ spec }) => spec?.nodeName === reserved)
        demand(!isIntruding, `A pod of ${front} runs on ${reserved}, which belongs to the accounting team.`)
      },
      debrief: {
        cause: story.cause,
        prevention: story.prevention,
        step: story.step,
        path: [
          {
            command: 'kubectl get pods -o wide',
            shows: 'Pending',
            meaning: 'The pods have no node, so the scheduler is next.',
          },
          {
            command: 'kubectl events --types=Warning',
            shows: story.event,
            meaning: 'The scheduler counts the nodes by what rules them out.',
          },
          { ...story.next, meaning: story.meaning },
        ],
      },
      repairs: { 'undo the mistake': story.repair },
      wrongRepairs: {
        'delete the pods': `kubectl delete pods -l app=${front}`,
        ...{
          requests: {
            'scale to zero': `kubectl scale deployment ${front} --replicas=0`,
            'remove the requests': patchCommand(`deployment ${front}`, `${CONTAINER}/resources`),
          },
          label: { 'use the reserved node': `kubectl taint node ${reserved} team-` },
          taint: {
            'tolerate everything': patchCommand(`deployment ${front}`, `${POD}/tolerations`, [{ operator: 'Exists' }]),
          },
        }[cause],
      },
    }
  },
}
