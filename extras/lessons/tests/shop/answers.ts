/** Answers to the shop lessons as learners give them: right ones of another shape than ours, and plausible wrong ones. */
import { DEFAULT_REGISTRY } from '#kit/contracts/cri.ts'
import { shopImage } from '../../../../kit/examples/shop/releases.ts'
import { type Action, APPLY, BEGIN } from '../../shop/exercise.ts'
import { READY_FOR_ALL } from '../../shop/exercises/bad-days.ts'
import { EXERCISES } from '../../shop/exercises/list.ts'
import { manifest } from '../../shop/manifest.ts'

export interface Answers {
  readonly right: readonly (readonly Action[])[]
  /** Each with the words by which its goal refuses it. */
  readonly wrong: readonly (readonly [why: string | RegExp, actions: readonly Action[]])[]
}

const BAD_DAY = manifest(READY_FOR_ALL)
const VERSION_2 = manifest({ image: shopImage(2) })
const SCALE = 'kubectl scale deployment shop --replicas'
const WAREHOUSE = 'kubectl scale deployment warehouse --replicas'
const SELECT_SHOP = `kubectl patch service shop -p '{"spec":{"selector":{"app":"shop"}}}'`
const DELETE_SALE_PODS = 'kubectl delete pods -l app=sale'
const UNDO = 'kubectl rollout undo deployment/shop'
const HTTP_PROBE = 'readinessProbe: { httpGet: { path: /, port: 8080 } }'
const SLOW_PROBE = 'readinessProbe: { httpGet: { port: 8080 }, initialDelaySeconds: 90 }'
const HASTY_PROBE = 'livenessProbe: { httpGet: { port: 8080 }, periodSeconds: 2 }'
const EXEC_PROBE = 'readinessProbe: { exec: { command: [wget, -qO-, "http://localhost:8080/"] } }'

const READY_VERSION_2 = inContainer(VERSION_2, HTTP_PROBE)
const ALL_AT_ONCE = '{ rollingUpdate: { maxSurge: 3 } }'
const ONE_MAY_GO = '{ rollingUpdate: { maxUnavailable: 1 } }'

/** As somebody writes it who knows Kubernetes from elsewhere. */
const FROM_ELSEWHERE = `apiVersion: v1
kind: Service
metadata: { name: shop, namespace: default }
spec:
  type: LoadBalancer
  selector: { app.kubernetes.io/name: socks }
  ports: [{ name: http, port: 80, targetPort: http }]
---
apiVersion: apps/v1
kind: Deployment
metadata: { name: shop }
spec:
  replicas: 5
  strategy: { rollingUpdate: { maxSurge: 2, maxUnavailable: 0 } }
  selector: { matchLabels: { app.kubernetes.io/name: socks } }
  template:
    metadata: { labels: { app.kubernetes.io/name: socks } }
    spec:
      nodeSelector: { kubernetes.io/os: linux }
      containers:
      - name: web
        image: "${DEFAULT_REGISTRY}/${shopImage(1)}"
        ports: [{ name: http, containerPort: 8080 }]
        resources: { limits: { cpu: 0.5, memory: 128Mi } }
        readinessProbe: { httpGet: { path: /healthz, port: http }, initialDelaySeconds: 2, periodSeconds: 5 }
        livenessProbe: { httpGet: { path: /healthz, port: http }, initialDelaySeconds: 15 }
`

function apply(text: string): Action[] {
  return [{ manifest: text }, APPLY]
}

/** Changes the file as the lesson has it, and applies it. */
function edit(id: string, ...changes: [from: string | RegExp, to: string][]): Action[] {
  return apply(changes.reduce((text, [from, to]) => text.replace(from, to), EXERCISES[id]!.manifest))
}

function inContainer(text: string, line: string): string {
  return text.replace(/ +image: .*\n/, (image) => `${image}          ${line}\n`)
}

function withStrategy(text: string, strategy: string): string {
  return text.replace('  replicas:', `  strategy: ${strategy}\n  replicas:`)
}

function withGracePeriod(text: string, seconds: number): string {
  return inPod(text, `terminationGracePeriodSeconds: ${seconds}`)
}

function inPod(text: string, line: string): string {
  return text.replace('      containers:', `      ${line}\n      containers:`)
}

function apartFrom(app: string): string {
  const term = `{ topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: { app: ${app} } } }`
  const weighted = `{ weight: 1, podAffinityTerm: ${term} }`
  return `affinity: { podAntiAffinity: { preferredDuringSchedulingIgnoredDuringExecution: [${weighted}] } }`
}

/** Fills the 12 CPUs of the nodes with version 1, and then releases version 2 with this strategy. */
function releaseOnFullNodes(replicas: number, strategy = '{}'): Action[] {
  const full = { replicas, requests: { cpu: String(12 / replicas) }, hasProbe: true }
  const next = withStrategy(manifest({ ...full, image: shopImage(2) }), strategy)
  return [...apply(manifest(full)), 'sleep 30', ...apply(next)]
}

export const ANSWERS: Readonly<Record<string, Answers>> = {
  'shop-open': {
    right: [
      apply(manifest()),
      ['kubectl create -f shop.yaml', { manifest: manifest() }, 'kubectl replace -f shop.yaml'],
    ],
    wrong: [
      ['asks for 1 pod', [APPLY, { manifest: manifest() }]],
      ['the file does not ask for three', [APPLY, `${SCALE}=3`]],
      ['you have not applied it since', [APPLY, `${SCALE}=3`, { manifest: manifest() }, 'kubectl get pods']],
    ],
  },
  'shop-pending': {
    right: [
      edit('shop-pending', ['requests', 'limits'], ['cpu: 3', 'cpu: 1']),
      ['kubectl delete deployment shop', ...edit('shop-pending', ['cpu: 3', 'cpu: 2'])],
      apply(withStrategy(manifest({ replicas: 4, requests: { cpu: '2' } }), '{ type: Recreate }')),
    ],
    wrong: [
      ['less than half a CPU', apply(manifest({ replicas: 4 }))],
      ['The old pods still hold 3 of the 4 CPUs', edit('shop-pending', ['cpu: 3', 'cpu: 2'])],
      ['requests 500 whole CPUs', edit('shop-pending', ['cpu: 3', 'cpu: 500'])],
    ],
  },
  'shop-night': {
    right: [
      [...edit('shop-night', ['replicas: 1', 'replicas: 2']), BEGIN],
      [`kubectl patch deployment shop -p '{"spec":{"replicas":5}}'`, BEGIN],
    ],
    wrong: [
      ['the shop served nobody', [BEGIN]],
      [/served nobody/, [`${BEGIN}; ${SCALE}=3`]],
      ['You changed pods/shop-', [`${SCALE}=3`, `${BEGIN}; sleep 15; kubectl delete pods -l app=shop --force`]],
    ],
  },
  'shop-labels': {
    right: [[SELECT_SHOP], edit('shop-labels', [/team: socks/g, 'team: sales'])],
    wrong: [
      ['no Deployment with the name warehouse', ['kubectl delete deployment warehouse']],
      [/also leads to warehouse-|not the page of the shop/, [`${SCALE}=16`]],
      ['no longer run its image', [`kubectl set image deployment/warehouse warehouse=${shopImage(1)}`]],
      ['had no pod for a while', [`${WAREHOUSE}=0`, SELECT_SHOP, `${WAREHOUSE}=2`]],
    ],
  },
  'shop-delete': {
    right: [
      ['kubectl delete $(kubectl get pods -l app=sale -o name | head -1)', 'kubectl delete deploy/sale'],
      [
        DELETE_SALE_PODS,
        'kubectl scale deployment sale --replicas=0',
        'kubectl get deployment sale -o yaml | kubectl delete -f -',
      ],
    ],
    wrong: [
      ['before you saw what happens', ['kubectl delete deployment sale']],
      ['you have not deleted one yourself', ['kubectl scale deployment sale --replicas=1']],
      ['lost while the sale ended', [DELETE_SALE_PODS, 'kubectl delete deployments --all', APPLY]],
      ['still has 2 pods', [DELETE_SALE_PODS, 'kubectl delete replicasets -l app=sale']],
      [
        'still has the ReplicaSet sale-',
        [
          DELETE_SALE_PODS,
          'kubectl scale deployment sale --replicas=0',
          `kubectl patch $(kubectl get rs -l app=sale -o name) --type=merge -p '{"metadata":{"ownerReferences":null}}'`,
          'kubectl delete deployment sale',
        ],
      ],
    ],
  },
  'shop-crash': {
    right: [
      ['kubectl set env deployment/shop CURRENCY=USD'],
      edit('shop-crash', ['LANGUAGE', 'CURRENCY'], ['value: en', 'value: "CHF"']),
    ],
    wrong: [
      [/^0 of 3 pods are ready.* See why: kubectl logs shop-/, ['kubectl delete pods -l app=shop']],
      ['another image than', edit('shop-crash', ['shop:3', 'shop:1'])],
      [
        /ready|another image/,
        [
          ...edit('shop-crash', ['shop:3', 'shop:1']),
          ...apply(withStrategy(EXERCISES['shop-crash']!.manifest, ALL_AT_ONCE)),
        ],
      ],
    ],
  },
  'shop-image': {
    right: [
      [`kubectl set image deployment/shop shop=${shopImage(3)}`],
      ['kubectl delete -f shop.yaml', ...edit('shop-image', [':v3', ':3'])],
    ],
    wrong: [
      [/^0 of 6 pods are ready.* See why: kubectl describe pod shop-/, [`${SCALE}=6`]],
      ['another image than', edit('shop-image', [':v3', ':1'])],
    ],
  },
  'shop-service': {
    right: [
      ['kubectl expose deployment shop --port=80 --target-port=8080'],
      apply(inContainer(manifest(), 'ports: [{ name: web, containerPort: 8080 }]').replace(/8080\n/, 'web\n')),
    ],
    wrong: [
      [/does not listen on that port.* kubectl describe service shop/, apply(manifest({ targetPort: 80 }))],
      [/nobody answers.* kubectl describe service shop/, apply(manifest({ selector: { app: 'postgres' } }))],
    ],
  },
  'shop-rush': {
    right: [
      [...edit('shop-rush', ['replicas: 2', 'replicas: 5']), BEGIN],
      [...edit('shop-rush', ['  replicas: 2\n', '']), `${SCALE}=6`, BEGIN],
      [...edit('shop-rush', ['replicas: 2', 'replicas: 6'], ['500m', '2']), BEGIN],
    ],
    wrong: [
      ['too many customers', [...edit('shop-rush', ['replicas: 2', 'replicas: 3']), BEGIN]],
      ['The pipeline has taken the shop from 6 pods to 2', [`${SCALE}=6`, BEGIN]],
      ['the budget pays for 6', [...edit('shop-rush', ['replicas: 2', 'replicas: 9']), BEGIN]],
      ['The shop had 9 pods', [...edit('shop-rush', ['replicas: 2', 'replicas: 9']), `${BEGIN}; sleep 27; ${SCALE}=6`]],
    ],
  },
  'shop-down': {
    right: [
      edit('shop-down', ['64Gi', '128Mi'], ['app: shops', 'app: shop']),
      [
        'kubectl set resources deployment shop --requests=cpu=1,memory=64Mi',
        'kubectl delete service shop',
        'kubectl expose deployment shop --port=80 --target-port=8080',
      ],
    ],
    wrong: [
      ['the connection is refused', edit('shop-down', ['64Gi', '64Mi'])],
      ['less than half a CPU', apply(manifest())],
      ['and should have 3', apply(manifest({ replicas: 5, requests: { cpu: '500m', memory: '64Mi' } }))],
      ['less than 64Mi of memory', apply(manifest({ requests: { cpu: '500m' } }))],
    ],
  },
  'shop-readiness': {
    right: [
      apply(READY_VERSION_2),
      apply(inContainer(VERSION_2, 'startupProbe: { tcpSocket: { port: 8080 } }')),
      apply(inContainer(VERSION_2, EXEC_PROBE).replace('image: ', `image: ${DEFAULT_REGISTRY}/`)),
      [...apply(VERSION_2), 'sleep 20', ...apply(manifest()), 'sleep 20', ...apply(READY_VERSION_2)],
      releaseOnFullNodes(6),
      releaseOnFullNodes(3, ONE_MAY_GO),
    ],
    wrong: [
      ['lost during the release', apply(VERSION_2)],
      ['lost during the release', apply(withStrategy(VERSION_2, ALL_AT_ONCE))],
      ['lost during the release', [...apply(VERSION_2), 'sleep 20', ...apply(READY_VERSION_2)]],
      [
        'lost during the release',
        [
          ...apply(VERSION_2),
          'sleep 20',
          `kubectl run old --image=${shopImage(1)}`,
          'kubectl run other --image=brain-and-muscle/demo:1',
        ],
      ],
      ['runs, but is not ready', apply(inContainer(VERSION_2, HTTP_PROBE.replace('8080', '3000')))],
      ['is not ready', apply(inContainer(VERSION_2, EXEC_PROBE.replace('8080', '3000')))],
      ['ends all old pods at once', apply(withStrategy(READY_VERSION_2, '{ type: Recreate }'))],
      ['no time to finish its requests', apply(withGracePeriod(READY_VERSION_2, 0))],
      // 25 % of three pods is rounded down to none, so Kubernetes stalls, too.
      [/No node has room.*maxUnavailable/, releaseOnFullNodes(3)],
      ['No node has room', releaseOnFullNodes(6, '{ rollingUpdate: { maxUnavailable: 0 } }')],
    ],
  },
  'shop-undo': {
    right: [[APPLY], [`kubectl set image deployment/shop shop=${shopImage(2)}`], [`${SCALE}=5`, UNDO, `${SCALE}=3`]],
    wrong: [
      ['another image than', ['kubectl delete pods -l app=shop']],
      ['and should have 3', [`${SCALE}=5`, UNDO]],
      ['also runs the shop', [`kubectl run extra --image=${shopImage(2)}`, UNDO]],
      [
        /another image|asks for the image/,
        ['kubectl delete $(kubectl get pods -o name --sort-by=.metadata.creationTimestamp | tail -1)'],
      ],
      ['lost on the way back', ['kubectl delete deployment shop', APPLY]],
      ['no time to finish its requests', apply(withGracePeriod(READY_VERSION_2, 0))],
    ],
  },
  'shop-bad-day': {
    right: [
      [...apply(FROM_ELSEWHERE), BEGIN],
      [...apply(withGracePeriod(inContainer(manifest({ replicas: 6 }), HTTP_PROBE), 10)), BEGIN],
      [...apply(inContainer(manifest({ replicas: 6 }), EXEC_PROBE)), BEGIN],
      [...apply(inContainer(manifest({ replicas: 6 }), SLOW_PROBE)), BEGIN],
      [...apply(inPod(BAD_DAY, apartFrom('shop'))), BEGIN],
      [...apply(BAD_DAY.replace('500m', '2')), BEGIN, ...apply(BAD_DAY), BEGIN],
    ],
    wrong: [
      [
        /lost during the release.*Without a readinessProbe/,
        [...apply(manifest({ ...READY_FOR_ALL, hasProbe: false })), BEGIN],
      ],
      ['a memory limit of 128m', apply(FROM_ELSEWHERE.replace('128Mi', '128m'))],
      ['no time to finish its requests', [...apply(withGracePeriod(BAD_DAY, 0)), BEGIN]],
      [/has not finished.*kubectl describe pod/, [...apply(inContainer(BAD_DAY, HASTY_PROBE)), BEGIN]],
      ['the Service has no address', apply(`${BAD_DAY}  clusterIP: None\n`)],
      ['is in the namespace shop', apply(BAD_DAY.replace('name: shop', 'name: shop\n  namespace: shop'))],
    ],
  },
  'shop-worse-day': {
    right: [
      [...apply(FROM_ELSEWHERE), BEGIN],
      [APPLY, `${SCALE}=5`, BEGIN],
    ],
    wrong: [['In the rush', [...apply(manifest({ ...READY_FOR_ALL, replicas: 3 })), BEGIN]]],
  },
}
