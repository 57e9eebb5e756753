/** A connection that the NetworkPolicies allow is refused. kube-proxy has made wrong rules of them. */

import { app, PORT } from '#shop/app.ts'
import type { Random } from '#simulators/random.ts'
import { demand, type Explanation, type Incident, type IncidentScenario, type IncidentStage } from '../../incident.ts'
import { drawCompany } from '../../parts/companies.ts'
import { demandReplicas, demandTraffic, openForCustomers } from '../../parts/demands.ts'
import { deployment, namespaceNamed, service } from '../../parts/manifests.ts'
import { withBug } from '../with-bug.ts'

type Cause = 'second-policy' | 'other-namespace' | 'port-range'
type Details = ReturnType<typeof drawDetails>

export const incident: Incident<Cause> = {
  id: 'closed-door',
  title: 'Ready pods refuse connections',
  kind: 'component',
  minutes: 35,
  lab: 6,
  causes: ['second-policy', 'other-namespace', 'port-range'],
  plan: (cause, random) => describeScenario(drawDetails(cause, random)),
}

function describeScenario(details: Details): IncidentScenario {
  const { namespace, front, back, requests, image, route } = details
  const bug = bugOf(details)
  return withBug({
    namespace,
    component: 'kube-proxy',
    mutant: bug.mutant,
    place: bug.place,
    mistake: bug.mistake,
    effect: bug.effect,
    report:
      `All ${requests} fail since noon. We have released nothing, and all pods are ready. The security team was ` +
      `at work in the cluster, but says that nothing it did can affect ${front} or ${back}. Only ${front} and ` +
      `the monitor may talk to ${back}, and that must stay so.`,
    hints: [
      'Follow a request: name, Service, endpoints, pod. Find the first hop that fails, with `kubectl logs` and ' +
        '`kubectl exec … -- wget`. If all objects are right, who turns them into packet rules?',
      'Read all NetworkPolicies, in all namespaces, and decide by hand whether they allow the connection. What ' +
        'is special about the newest one? Look for the code that handles that.',
    ],
    cluster: { images: { [image(front)]: app({ calls: 'BACKEND' }), [image(back)]: app() } },
    routes: [route(back)],
    setUp: (stage) => setUp(stage, details),
    check: (stage) => check(stage, details),
    path: pathOf(details),
    prevention: 'After each change of a policy, test one connection that must work and one that must not.',
  })
}

/** Draws the names and numbers of a scenario, and makes what its parts share. */
function drawDetails(cause: Cause, random: Random) {
  const company = drawCompany(random)
  const { namespace, back } = company
  const team = random.pick(['payroll', 'research', 'legal'])
  const range = { port: PORT - 1 - random.below(80), endPort: PORT + 1 + random.below(20) }
  const policy = (name: string, spec: object, within = namespace) => ({
    apiVersion: 'networking.k8s.io/v1',
    kind: 'NetworkPolicy',
    metadata: { name, namespace: within },
    spec: { policyTypes: ['Ingress'], ...spec },
  })
  const allow = (name: string, client: string, ports: object = { port: PORT }) =>
    policy(name, {
      podSelector: { matchLabels: { app: back } },
      ingress: [{ from: [{ podSelector: { matchLabels: { app: client } } }], ports: [ports] }],
    })
  return { ...company, cause, team, range, policy, allow }
}

/** Returns what belongs to the drawn cause, such as its explanation. */
function bugOf(details: Details) {
  const { cause, namespace, front, back, team, range, policy, allow } = details
  return {
    'second-policy': {
      mutant: '6.10/policies-take-away',
      place: ['isolationOf', 'policies/isolation.ts'] as const,
      mistake:
        'It uses only the last of the policies that select a pod. Policies add up: each one can only allow more.',
      effect: `The new policy for the monitor took the place of the one for ${front}.`,
      change: allow('monitoring', 'monitor'),
      meaning: `Two policies select ${back}. One of them allows ${front}, and that is enough.`,
    },
    'other-namespace': {
      mutant: '6.10/policies-of-all-namespaces',
      place: ['isolationOf', 'policies/isolation.ts'] as const,
      mistake: 'It applies a policy to the pods of all namespaces, and not only to those of its own.',
      effect: `The policy of ${team} selects all pods, and so it closed ${front} to the customers.`,
      change: policy('deny-all', { podSelector: {} }, team),
      meaning: `The only new policy is in the namespace ${team}, so it must not affect ${namespace}.`,
    },
    'port-range': {
      mutant: '6.11/only-the-first-port',
      place: ['toPorts', 'policies/policy-rules.ts'] as const,
      mistake: 'It writes only the first port of a range into the rule.',
      effect: `The policy allows the ports ${range.port} to ${range.endPort}, but the rule did not match ${PORT}.`,
      change: allow('clients', front, range),
      meaning: `The policy allows ${front} a range of ports, and ${PORT} is in it.`,
    },
  }[cause]
}

async function setUp(stage: IncidentStage, details: Details): Promise<void> {
  const { front, back, image, team, allow } = details
  const bug = bugOf(details)
  await stage.apply(
    namespaceNamed(team),
    deployment(back, image(back)),
    service(back),
    allow('clients', front),
    deployment(front, image(front), { env: { BACKEND: `http://${back}/` } }),
    service(front),
    deployment('monitor', 'monitor:1', { replicas: 1 }),
  )
  await openForCustomers(stage)
  stage.note('The security team applies a NetworkPolicy.')
  await stage.apply(bug.change)
  await stage.cluster.run(20_000)
}

async function check(stage: IncidentStage, details: Details): Promise<void> {
  const { cause, front, back, range, allow } = details
  await demandTraffic(stage, 10_000)
  await stage.apply(deployment('stranger', 'stranger:1', { replicas: 1 }))
  await demandReplicas(stage, 'stranger', 1)
  const reaches = async (client: string) =>
    (await stage.attempt(`kubectl exec deployment/${client} -- nc -z -w 1 ${back} 80`)).ok
  demand(!(await reaches('stranger')), `A pod that no policy allows can connect to ${back}.`)
  if (cause === 'second-policy')
    demand(await reaches('monitor'), `The monitor cannot connect to ${back}, although a policy allows it.`)
  if (cause !== 'port-range') return
  await stage.apply(allow('clients', front, { port: range.port - 10, endPort: PORT - 1 }))
  await stage.cluster.run(3_000)
  demand(!(await reaches(front)), 'A connection to a port outside the range of the policy gets through.')
}

function pathOf(details: Details): Explanation['path'] {
  const { cause, front, back } = details
  const bug = bugOf(details)
  return [
    {
      command: 'kubectl get pods,endpointslices',
      shows: `${PORT}`,
      meaning:
        'The pods are ready, and the Services have endpoints. So the controllers and the kubelets have done ' +
        'their part.',
    },
    {
      command: 'traffic',
      shows: cause === 'other-namespace' ? 'refused' : '502',
      meaning:
        cause === 'other-namespace'
          ? `Already the connection to ${front} is refused.`
          : `${front} answers, but its log says that ${back} refuses it.`,
    },
    {
      command: 'kubectl get networkpolicies -A -o yaml',
      shows: bug.change.metadata.name,
      meaning:
        `${bug.meaning} So the rules of kube-proxy differ from the policies. (In other clusters, the network ` +
        'plugin enforces policies.)',
    },
  ]
}
