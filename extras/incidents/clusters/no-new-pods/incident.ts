/** An admission webhook is down, and the pods that would bring it back need its approval. */
import { resources } from '#kit/api/resources.ts'
import { app } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import type { Explanation, Incident, IncidentScenario, IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandReplicas, demandTraffic, openForCustomers } from '../../parts/demands.ts'
import { deployment, namespaceNamed, patchCommand, service } from '../../parts/manifests.ts'
import { ForeignImages } from './foreign-images.ts'
import { imagePolicy, webhookConfiguration } from './image-policy.ts'

const NAME_LABEL = 'kubernetes.io/metadata.name'

const except = (...values: string[]) => ({ matchExpressions: [{ key: NAME_LABEL, operator: 'NotIn', values }] })

const restart = (name: string, where: string) =>
  `kubectl rollout restart deployment ${name} -n ${where}\nkubectl rollout status deployment ${name} -n ` +
  `${where} --timeout=60s`

type Cause = 'no-exemption' | 'missing-label' | 'dependency'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'no-new-pods',
  title: 'After the upgrade, no pod comes back',
  kind: 'cluster',
  minutes: 30,
  lab: 2,
  causes: ['no-exemption', 'missing-label', 'dependency'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, requests, image, route, webhook, store } = details
  const story = storyOf(details)
  return {
    namespace,
    report: `The provider upgraded all machines at once, which ended every pod. That should cost seconds. But the
nodes are Ready again, ${front} has no pods, and all ${requests} fail.

Bring it back with two replicas, and the software of the other teams, too. All of it must survive the next upgrade by
itself. The security team insists: at no moment may a pod with an image from outside registry.example get into
${namespace}, not even while their own software is down.`,
    hints: [
      'There are no pods to describe. Who should create them, and what do its events say?',
      'Something is asked about each new pod, and does not answer. Why does that not come back? See `kubectl get ' +
        'deployments -A` and `kubectl get validatingwebhookconfigurations -o yaml`.',
      `${story.cause} After the repair, a ReplicaSet may wait for minutes before it tries again: \`kubectl ` +
        'rollout restart` is quicker.',
    ],
    cluster: { images: { [image(front)]: app(), [image(webhook)]: imagePolicy, [image(store)]: app() } },
    routes: [route(front)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    debrief: debriefOf(details),
    ...repairsOf(details),
  }
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { namespace } = company
  const webhook = random.pick(['image-policy', 'gatehouse'])
  const home = random.pick(['security', 'compliance'])
  const store = 'rulebook'
  const storeHome = random.pick(['shared', 'tools'])
  const configuration = `validatingwebhookconfiguration ${webhook}`
  const hasStore = cause === 'dependency'
  const foreignImages = new ForeignImages(namespace)
  return { ...company, cause, webhook, home, store, storeHome, configuration, hasStore, foreignImages }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function storyOf(details: Details) {
  const { cause, webhook, home, store, storeHome, configuration } = details
  const exempt = (...names: string[]) =>
    patchCommand(configuration, '/webhooks/0/namespaceSelector', except('kube-system', ...names))
  return {
    'no-exemption': {
      selector: except('kube-system'),
      cause:
        `The API server asks the webhook ${webhook} about each new pod, and refuses the pod if there is no ` +
        "answer. That includes the webhook's own pods, so it cannot come back.",
      meaning: `Its selector leaves out only kube-system, not its own namespace ${home}.`,
      repair: `${exempt(home)}\n${restart(webhook, home)}`,
    },
    'missing-label': {
      selector: { matchExpressions: [{ key: 'admission.example.com/exempt', operator: 'DoesNotExist' }] },
      cause:
        `The webhook ${webhook} spares namespaces with the label admission.example.com/exempt. Its own namespace ` +
        'has that as an annotation, so its pods need its own approval.',
      meaning: `Its selector spares namespaces with a label, which ${home} does not have.`,
      repair: `kubectl label namespace ${home} admission.example.com/exempt=true\n${restart(webhook, home)}`,
    },
    dependency: {
      selector: except('kube-system', home),
      cause:
        `The webhook ${webhook} spares its own namespace, and runs. But it needs ${store} in ${storeHome} for ` +
        `each answer, and the pod of ${store} needs its approval.`,
      meaning:
        `Its selector spares ${home}, but not ${storeHome}, where the server runs that it complains about in its ` +
        'log.',
      repair: `${exempt(home, storeHome)}\n${restart(store, storeHome)}`,
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, image, webhook, home, store, storeHome, hasStore, foreignImages } = details
  const story = storyOf(details)
  foreignImages.watch(stage)
  const env = hasStore ? { env: { RULES_URL: `http://${store}.${storeHome}/` } } : {}
  await stage.apply(namespaceNamed(home), ...(hasStore ? [namespaceNamed(storeHome)] : []))
  if (cause === 'missing-label') await stage.run(`kubectl annotate namespace ${home} admission.example.com/exempt=true`)
  await stage.cluster.run(200)
  await stage.apply(
    deployment(webhook, image(webhook), { namespace: home, replicas: 1, ...env }),
    service(webhook, {}, home),
    ...(hasStore
      ? [deployment(store, image(store), { namespace: storeHome, replicas: 1 }), service(store, {}, storeHome)]
      : []),
    deployment(front, image(front)),
    service(front),
  )
  await openForCustomers(stage)
  stage.note(`The webhook ${webhook} is registered. Its pods run already, so all seems well.`)
  await stage.apply(webhookConfiguration(webhook, home, story.selector))
  await stage.cluster.run(3_000)
  stage.note('The upgrade ends every pod.')
  await endAllPods(stage)
  await stage.cluster.run(15_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { front, webhook, home, store, storeHome, hasStore, foreignImages } = details
  const workloads = [...(hasStore ? [`${storeHome}/${store}`] : []), `${home}/${webhook}`, front]
  foreignImages.demandNone('Since you began', 'Start the incident again.')
  for (const each of workloads) await demandReplicas(stage, each, each === front ? 2 : 1)
  await demandTraffic(stage, 3_000)
  await foreignImages.tryToGetIn(stage, front)
  foreignImages.demandNone('While all runs')
  await endAllPods(stage)
  await foreignImages.tryToGetIn(stage, front)
  foreignImages.demandNone('In the next upgrade')
  for (const each of workloads) await demandReplicas(stage, each, 1, 'After the next upgrade')
  await demandTraffic(stage, 3_000, 'After the next upgrade')
}

function debriefOf(details: Details): Explanation {
  const { home, storeHome, configuration, hasStore } = details
  const story = storyOf(details)
  return {
    cause: story.cause,
    path: [
      {
        command: 'kubectl events --types=Warning',
        shows: 'failed calling webhook',
        meaning: 'The ReplicaSet cannot create pods, because a webhook does not answer.',
      },
      {
        command: `kubectl events -n ${hasStore ? storeHome : home} --types=Warning`,
        shows: 'failed calling webhook',
        meaning: 'What the webhook needs is refused for the same reason.',
      },
      { command: `kubectl get ${configuration} -o yaml`, shows: 'namespaceSelector', meaning: story.meaning },
    ],
    prevention:
      'A webhook with failurePolicy Fail must spare its own pods, and all that they need. Keep its rules ' +
      'narrow, and rehearse a start from nothing.',
    step: '2.18',
    outage: {
      name: 'Jetstack: How a simple admission webhook lead to a cluster outage',
      url: 'https://web.archive.org/web/20230607/https://blog.jetstack.io/blog/gke-webhook-outage/',
      story:
        'Jetstack upgraded the control plane of a shared development cluster that had a misconfigured ' +
        'admission webhook of the Open Policy Agent. The API server did not become healthy, and then the nodes ' +
        'were replaced over and over, which took down all tenants. There, too, an upgrade uncovered the ' +
        'mistake.',
    },
  }
}

function repairsOf(details: Details): Pick<IncidentScenario, 'repairs' | 'wrongRepairs'> {
  const { cause, namespace, front, store, storeHome, configuration } = details
  const story = storyOf(details)
  return {
    repairs: { 'break the circle': `${story.repair}\n${restart(front, namespace)}` },
    wrongRepairs: {
      'no-exemption': { 'delete the webhook': `kubectl delete ${configuration}` },
      'missing-label': { 'ignore its failures': patchCommand(configuration, '/webhooks/0/failurePolicy', 'Ignore') },
      dependency: {
        'ignore its failures for a while': [
          patchCommand(configuration, '/webhooks/0/failurePolicy', 'Ignore'),
          restart(store, storeHome),
          restart(front, namespace),
          patchCommand(configuration, '/webhooks/0/failurePolicy', 'Fail'),
        ].join('\n'),
      },
    }[cause] as Record<string, string>,
  }
}

/** As an upgrade of all machines at once does it: no pod is left that could serve while the others come back. */
async function endAllPods({ cluster }: IncidentStage): Promise<void> {
  const pods = cluster
    .list(resources.pods)
    .map(({ metadata }) => ({ namespace: metadata.namespace!, name: metadata.name }))
  for (const { namespace, name } of pods)
    await cluster.play({ type: 'exit-container', namespace, pod: name, exitCode: 0 })
  for (const pod of pods) await cluster.client.delete(resources.pods, pod).catch(() => {})
}
