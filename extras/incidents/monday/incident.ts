/**
 * Monday: the cluster is empty, and a ticket asks to put the shop into production. Nothing is broken, so there is only
 * one cause. The ticket has two halves, and the check tells the second one when the first is done.
 */
import type { Random } from '#simulators/random.ts'
import type { Explanation, Incident, IncidentScenario } from '../incident.ts'
import { check } from './check.ts'
import { Customers } from './customers.ts'
import { ourManifest } from './manifest.ts'
import { IMAGE, type Shop, START_SECONDS, shopProgram } from './shop.ts'

const DRY_RUN = `kubectl create deployment shop --image=${IMAGE} --dry-run=client -o yaml`
const EXPLAIN = 'kubectl explain deployment.spec.template.spec.containers'

export const incident: Incident<'empty'> = {
  id: 'monday',
  title: 'Monday: ship the shop',
  kind: 'ticket',
  minutes: 40,
  lab: 5,
  causes: ['empty'],
  plan: (_cause, random) => describeScenario(drawShop(random)),
}

function drawShop(random: Random): Shop {
  return {
    firstCurrency: random.pick(['EUR', 'USD', 'GBP']),
    secondCurrency: random.pick(['CHF', 'SEK', 'CAD']),
    password: `${random.pick(['wool', 'silk', 'linen'])}-${100_000 + random.below(900_000)}`,
    currencyByPod: new Map(),
  }
}

function describeScenario(shop: Shop): IncidentScenario {
  const customers = new Customers(shop)
  const open = 'kubectl apply -f shop.yaml\nkubectl rollout status deployment/shop -n shop\nsleep 2'
  const change = `kubectl patch configmap shop -n shop -p "data: {CURRENCY: ${shop.secondCurrency}}"`
  return {
    namespace: 'default',
    report: `Good morning! The shop opens today, and this cluster is empty. Please write \`shop.yaml\`, apply it, and run
the check. Then I have one more request.

- Run \`${IMAGE}\` as a Deployment, in a namespace of its own.
- It needs the variables \`CURRENCY=${shop.firstCurrency}\` and \`PAYMENT_PASSWORD=${shop.password}\`. Neither value may stand in the
  Deployment, and the password must stay secret.
- It opens port 8080 at once, but answers 503 for ${START_SECONDS} seconds, also at \`/healthz\`. A faulty release
  answers 503 for ever.
- Customers come from the internet, to port 80 of a public address.
- We must lose none of them in a release, even a faulty one, or when a node is drained (emptied for maintenance).

If you prefer files to variables, put their paths into \`CURRENCY_FILE\` and \`PAYMENT_PASSWORD_FILE\`.`,
    hints: [
      `Nobody writes a manifest from memory. This prints one, and creates nothing: \`${DRY_RUN}\`. The same works ` +
        'for other kinds, which `kubectl create --help` lists. Copy each into your file, with a line `---` between ' +
        'two objects. Add `-n NAME`, and kubectl fills in the namespace.',
      'You need a Namespace, a ConfigMap for the setting, a Secret for the password, the Deployment, and a Service ' +
        `of the type LoadBalancer. \`${EXPLAIN}\` lists the fields of a container. Add \`.envFrom\` or ` +
        '`.readinessProbe.httpGet` to that command to see theirs.',
      'The Namespace comes first in the file. Under `envFrom`, name the ConfigMap with `configMapRef` and the ' +
        'Secret with `secretRef`. Run several replicas, with a `readinessProbe` that has `httpGet`. A container ' +
        'gets its variables only when it starts, so a new setting needs `kubectl rollout restart`.',
    ],
    cluster: { images: { [IMAGE]: shopProgram(shop) } },
    routes: [{ name: 'orders', expect: 'prices in', everyMs: 250, send: (cluster) => customers.visit(cluster) }],
    setUp: async () => {},
    check: (stage) => check(stage, shop, customers),
    debrief: debriefOf(shop),
    repairs: { 'open, change, and restart': `${open}\n${change}\nkubectl rollout restart deployment/shop -n shop` },
    wrongRepairs: { 'change only the ConfigMap': `${open}\n${change}` },
  }
}

function debriefOf(shop: Shop): Explanation {
  return {
    cause:
      'Each need of the ticket has its object: a Namespace, a ConfigMap for the setting, a Secret for the password, ' +
      'and a Service of the type LoadBalancer. An HTTP probe keeps customers away from a pod that still answers ' +
      '503, however long that takes, and several replicas outlast a drain. A container gets its variables when it ' +
      'starts. So after a change of the ConfigMap, the pods must be replaced, and a rolling restart does that ' +
      'without a loss.',
    path: [
      { command: DRY_RUN, shows: 'matchLabels', meaning: 'kubectl writes the frame of each object.' },
      { command: EXPLAIN, shows: 'envFrom', meaning: 'These are the fields that you can add to the container.' },
    ],
    manifest: ourManifest(shop),
    prevention:
      'Make each change in the file, too, or the next `kubectl apply` takes it back. If each version of a ConfigMap ' +
      'has a name of its own, a new setting changes the Deployment: then it rolls out by itself, and can be undone. ' +
      'The PodDisruptionBudget makes a drain wait, so that several drains in a row leave pods that serve.',
    inRealClusters:
      "On a cloud's cluster, the image comes from a registry, so you must push it to one. A LoadBalancer gets an " +
      'address of its own after a minute or so, and costs money; here, it has the addresses of the nodes. So ' +
      'several Services usually share one, behind an Ingress or a Gateway, which also does HTTPS. A load balancer ' +
      'needs some seconds to drop a pod, and a `preStop` hook with a `sleep` bridges them. A Secret is only encoded ' +
      "with base64: keep it out of Git, and limit who may read it. Most teams fill it from their cloud's secret store.",
    step: '5.9',
  }
}
