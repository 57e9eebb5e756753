/**
 * All pods are ready, and requests still fail. The way of a request has several stations: name, Service, endpoints,
 * port, policy.
 */
import { resources } from '#kit/api/resources.ts'
import { app, PORT } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import type { Explanation, Incident, IncidentScenario, IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { deletePods, demandReplicas, demandTraffic, openForCustomers } from '../../parts/demands.ts'
import { deployment, patchCommand, service } from '../../parts/manifests.ts'
import { demandClosedToNodes, demandIsolation } from './isolation.ts'

type Cause = 'name' | 'selector' | 'port' | 'policy' | 'stray-pod'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'lost-requests',
  title: 'All pods are ready, and requests fail',
  kind: 'workload',
  minutes: 15,
  lab: 6,
  causes: ['name', 'selector', 'port', 'policy', 'stray-pod'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { cause, namespace, front, back, requests, image, route } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `${cause === 'stray-pod' ? `Many ${requests}, but not all, fail` : `All ${requests} fail`} with "Bad
Gateway", since several people tidied up manifests at noon. The dashboard is green: every pod is running and ready.

Make the ${requests} succeed again, also with new pods. ${back} keeps its two replicas. It has personal data, so no
pod in the cluster may reach it but those of ${front}.`,
    hints: [
      `Follow one request. It reaches ${front}, which asks ${back}. What does ${front} log?`,
      '"No such host" is about the name. "Refused" means that there is no endpoint, that nothing listens there, ' +
        'or, in this cluster, that a policy forbids it. Compare the Service with its endpoints and its pods, and ' +
        'ask a pod directly with `kubectl exec` and `curl`.',
      story.cause,
    ],
    cluster: {
      images: {
        [image(front)]: app({ calls: 'BACKEND_URL' }),
        [image(back)]: app(),
        [image(back, 'dev')]: app({ port: 3000 }),
      },
    },
    routes: [route(`with ${back}`)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { front, back, image } = company
  const wrongPort = random.pick([80, 8000, 8081])
  const suffix = random.pick(['api', 'service', 'v2'])
  const stray = `${back}-${random.pick(['debug', 'profiling', 'test'])}`
  const frontWith = (url: string) => deployment(front, image(front), { replicas: 1, env: { BACKEND_URL: url } })
  const policyFor = (client: string) => `
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: { name: ${back} }
spec:
  podSelector: { matchLabels: { app: ${back} } }
  ingress: [{ from: [{ podSelector: { matchLabels: { app: ${client} } } }] }]`
  return { ...company, cause, wrongPort, suffix, stray, frontWith, policyFor }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, namespace, front, back, image, wrongPort, suffix, stray, frontWith, policyFor } = details
  const describeService = `kubectl describe service ${back}`
  return {
    name: {
      note: `changes BACKEND_URL of ${front}`,
      change: frontWith(`http://${back}.${namespace}-prod/`),
      cause:
        `${front} asks for ${back}.${namespace}-prod. The second part of such a name is a namespace, and the ` +
        `Service is in ${namespace}.`,
      error: 'no such host',
      next: {
        command: 'kubectl get services -A',
        shows: back,
        meaning: `The Service is in ${namespace}, not in ${namespace}-prod.`,
      },
      repair: `kubectl set env deployment ${front} BACKEND_URL=http://${back}/`,
      step: '6.8',
    },
    selector: {
      note: `changes the selector of the Service ${back}`,
      change: service(back, { selector: { app: `${back}-${suffix}` } }),
      cause:
        `The Service ${back} selects app=${back}-${suffix}, and the pods have app=${back}. So it has no ` +
        'endpoints, and kube-proxy refuses each connection.',
      error: 'connection refused',
      next: {
        command: describeService,
        shows: `app=${back}-${suffix}`,
        meaning: 'It has no endpoints: no pod has the label of its selector.',
      },
      repair: `kubectl set selector service ${back} app=${back}`,
      step: '6.1',
    },
    port: {
      note: `changes the target port of the Service ${back}`,
      change: service(back, { ports: [{ port: 80, targetPort: wrongPort }] }),
      cause: `The Service ${back} sends connections to port ${wrongPort} of its pods, which listen on ${PORT}.`,
      error: 'connection refused',
      next: {
        command: describeService,
        shows: `${wrongPort}/TCP`,
        meaning: `It has endpoints, but with port ${wrongPort}. The pods log that they listen on ${PORT}.`,
      },
      repair: patchCommand(`service ${back}`, '/spec/ports/0/targetPort', 'http'),
      step: '6.2',
    },
    policy: {
      note: `changes whom the NetworkPolicy ${back} admits`,
      change: policyFor(`${front}-${suffix}`),
      cause:
        `The NetworkPolicy ${back} admits only pods with app=${front}-${suffix}. The pods of ${front} have ` +
        `app=${front}, so their connections are refused.`,
      error: 'connection refused',
      next: {
        command: 'kubectl describe networkpolicies',
        shows: `${front}-${suffix}`,
        meaning: 'The Service and its endpoints are right. But the policy admits a label that no pod has.',
      },
      repair: patchCommand(`networkpolicy ${back}`, '/spec/ingress/0/from/0/podSelector/matchLabels/app', front),
      step: '6.10',
    },
    'stray-pod': {
      note: `adds the Deployment ${stray}`,
      change: deployment(stray, image(back, 'dev'), {
        replicas: 1,
        spec: {
          selector: { matchLabels: { app: back, track: 'dev' } },
          template: {
            metadata: { labels: { app: back, track: 'dev' } },
            spec: { containers: [{ name: back, image: image(back, 'dev') }] },
          },
        },
      }),
      cause:
        `The Deployment ${stray} is somebody's experiment. Its pod has the label app=${back}, so the Service ` +
        'sends it a third of the requests, and it listens on another port.',
      error: 'connection refused',
      next: {
        command: `kubectl get pods -l app=${back}`,
        shows: stray,
        meaning: "The Service's selector finds three pods, and only two are ours.",
      },
      repair: `kubectl delete deployment ${stray} --context=incident`,
      step: '4.7',
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { front, back, image, frontWith, policyFor } = details
  const story = storyOf(details)
  await stage.apply(
    frontWith(`http://${back}/`),
    service(front),
    deployment(back, image(back)),
    service(back),
    policyFor(front),
  )
  await openForCustomers(stage)
  stage.note(`Somebody applies a manifest that ${story.note}.`)
  await stage.apply(story.change)
  await stage.cluster.run(20_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { namespace, front, back, image } = details
  await demandReplicas(stage, front, 1)
  await demandReplicas(stage, back, 2)
  await demandTraffic(stage, 15_000)
  const server = { name: back, image: image(back), client: front }
  // The next step would hide a pod that no policy protects.
  if (stage.rules >= 3) demandClosedToNodes(stage, server)
  // Also pods that have left their ReplicaSet, because somebody changed their labels.
  await deletePods(stage, stage.cluster.list(resources.pods, namespace))
  await demandReplicas(stage, front, 1, 'After all pods were deleted')
  await demandReplicas(stage, back, 2, 'After all pods were deleted')
  await demandTraffic(stage, 10_000, 'With new pods')
  await demandIsolation(stage, server)
}

function debriefOf(details: Details): Explanation {
  const { front, back } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      {
        command: `kubectl logs deployment/${front}`,
        shows: story.error,
        meaning: `Its requests to ${back} end with "${story.error}".`,
      },
      story.next,
    ],
    prevention:
      'A ready pod says nothing about the way to it. After each change, send a real request along that way, ' +
      'and alert on the errors that customers get.',
    inRealClusters:
      'Most network plugins drop a packet that a NetworkPolicy forbids. The client then gets a timeout, and ' +
      'not a refusal as it does here.',
    step: story.step,
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, front, back, suffix } = details
  const story = storyOf(details)
  const printPodIp = `kubectl get pods -l app=${back} -o jsonpath='{.items[0].status.podIP}'`
  return {
    repairs: { 'undo the mistake': story.repair },
    wrongRepairs: {
      ...(cause === 'name' && { 'delete the pods': `kubectl delete pods -l app=${front}` }),
      ...(cause === 'stray-pod' && { 'delete the stray pod': 'kubectl delete pods -l track=dev' }),
      ...(cause === 'policy' && { 'delete the policy': `kubectl delete networkpolicy ${back}` }),
      ...(cause === 'selector' && {
        'label the pods': `kubectl label pods -l app=${back} app=${back}-${suffix} --overwrite`,
      }),
      ...(cause === 'port' && {
        'ask one pod directly': `kubectl set env deployment ${front} BACKEND_URL=http://$(${printPodIp}):${PORT}/`,
      }),
    },
  }
}
