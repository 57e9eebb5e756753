/**
 * Gives the same commands to bash with the real kubectl and to the terminal of the page, and compares output and exit
 * code.
 *
 * Each works on a simulated cluster of its own. Both have the same seed, so they have the same names, addresses and
 * UIDs for as long as both kubectls make the same writes. The real kubectl computes some ages by the machine's clock,
 * so those are left out.
 *
 * @module-tag slow
 */
import { execFile } from 'node:child_process'
import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { createCluster, type SimulatedCluster } from '#simulation/cluster.ts'
import { exampleFiles } from '#simulation/terminal/example-files.ts'
import { createTerminal, type Terminal } from '#simulation/terminal/terminal.ts'
import { describeWith } from '#testing/tools.ts'
import { inInstalledWording } from './older-wording.ts'
import { serveSimulation } from './simulation-server.ts'

/** The simulation has no OpenAPI, so the real kubectl cannot validate. */
const APPLY = 'kubectl apply --validate=false'
const CONTAINER = JSON.stringify({
  name: 'c',
  image: 'web',
  envFrom: [{ configMapRef: { name: 'settings' } }],
  env: [{ name: 'P', valueFrom: { secretKeyRef: { name: 'login', key: 'password' } } }],
  readinessProbe: { httpGet: { port: 80, path: '/ready' } },
})
const BACKUP = '{"apiVersion":"example.com/v1","kind":"Backup","metadata":{"name":"a"},"spec":{"schedule":"@daily"}}'
const EXAMPLES = ['hello', 'stateful-set', 'daemon-set', 'backup-definition'].map((name) => `kit/examples/${name}.yaml`)
const READY = '{.status.conditions[?(@.type=="Ready")].status}'

/** The real kubectl describes the keys of a ConfigMap or a Secret in a random order, so these have only one. */
const COMMANDS = `
${APPLY} -f ${EXAMPLES.join(' -f ')}
${APPLY} -f kit/examples/hello.yaml
kubectl get all -o wide
kubectl get svc -A --show-labels -L component
kubectl get pods -l app=hello --sort-by=.status.podIP --no-headers
kubectl get pod/client svc/hello -o name
kubectl get pods client nosuch
kubectl get jobs
kubectl get cs
kubectl get nosuch
kubectl get pods --as=anna
kubectl get svc hello -o yaml
kubectl get deploy -o json
kubectl get pods -o jsonpath='{range .items[*]}{.metadata.name}{"\\t"}${READY} {.metadata.labels}{"\\n"}{end}'
kubectl get pods -o custom-columns=NAME:.metadata.name,PORTS:.spec.containers[*].ports[*].containerPort
kubectl create namespace shop
kubectl create configmap settings --from-literal=a=1 --from-literal=b=two
kubectl create configmap one-key --from-literal=b=two
kubectl create secret generic login --from-literal=password=x
kubectl create namespace shop
kubectl create quota q --hard=pods=2 -n shop
kubectl create deployment web --image=example.com/web:1 --replicas=3 --port=80 -n shop
kubectl create job once --image=web -- echo hello
kubectl create pdb hello --selector=app=hello --min-available=1
kubectl create role reader --verb=get,list --resource=pods,deployments,pods/log
kubectl create rolebinding anna --role=reader --user=anna --serviceaccount=shop:default
kubectl create service nodeport front --tcp=80:8080
kubectl expose deployment web -n shop --target-port=8080
kubectl autoscale deployment hello --min=2 --max=5 --cpu-percent=50
kubectl run crash --image=web --env=A=b -- sh -c 'echo boom; exit 3'
kubectl run probed --image=web --overrides='{"spec":{"containers":[${CONTAINER}]}}'
kubectl run big --image=web --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}'
echo '${BACKUP}' | kubectl create --validate=false -f -
kubectl get role/reader rolebinding/anna svc/front job/once pdb/hello secret/login -o json
kubectl auth can-i get pods --as=anna
kubectl auth can-i delete pods --as=anna
kubectl describe pod crash probed big --show-events
kubectl describe deploy,rs,svc,quota -n shop --show-events
kubectl describe sts,ds,job,pvc,hpa,pdb --show-events
kubectl describe cm/one-key secret/login backup/a svc/front ns/default --show-events
kubectl describe node node-1
kubectl logs crash --previous
kubectl logs -l app=hello --prefix | sort
kubectl logs client -c nosuch
kubectl events --for pod/crash
kubectl label pod client a=b
kubectl label pod client a=c
kubectl label pod client a-
kubectl annotate deploy hello kubernetes.io/change-cause=first
kubectl set image deploy/hello web=web:2
kubectl set env deploy/hello A=b
kubectl set resources deploy/hello --limits=memory=64Mi
kubectl set image deploy/hello nosuch=web:2
kubectl rollout history deploy/hello
kubectl rollout undo deploy/hello --to-revision=2
kubectl rollout pause deploy/hello
kubectl rollout resume deploy/hello
kubectl scale deploy hello --replicas=2
kubectl patch deploy hello -p '{"spec":{"replicas":-1}}'
kubectl patch svc hello --type=json -p '[{"op":"replace","path":"/spec/ports/0/port","value":81}]'
kubectl patch svc hello -p '{}'
grep -v 'memory: 32Mi' kit/examples/hello.yaml | ${APPLY} -f -
kubectl get deploy/hello svc/hello -o json --show-managed-fields
kubectl taint node node-1 a=b:NoSchedule
kubectl taint node node-1 a-
kubectl cordon node-2
kubectl uncordon node-1 node-2
kubectl delete pod client --wait=false
kubectl delete pod client --force --wait=false
kubectl delete deploy,svc -n shop --all --wait=false
kubectl delete pod nosuch
kubectl get all -A
`
  .trim()
  .split('\n')

describeWith(['kubectl'], 'kubectl in the page answers as the real one', () => {
  let folder: string
  let clusters: SimulatedCluster[]
  let terminal: Terminal
  let server: Awaited<ReturnType<typeof serveSimulation>>

  beforeAll(async () => {
    const options = { nodes: 2, leaderElection: false }
    clusters = [await createCluster(options), await createCluster(options)]
    terminal = createTerminal({ cluster: clusters[0]!, files: exampleFiles() })
    server = await serveSimulation(clusters[1]!)
    folder = mkdtempSync(join(tmpdir(), 'page-kubectl-'))
    symlinkSync(join(repositoryRoot, 'kit'), join(folder, 'kit'))
    const config = {
      clusters: [{ name: 'c', cluster: { server: server.url } }],
      contexts: [{ name: 'c', context: { cluster: 'c' } }],
      'current-context': 'c',
    }
    writeFileSync(join(folder, 'config'), JSON.stringify(config))
  })

  afterAll(() => {
    server.close()
    rmSync(folder, { recursive: true })
  })

  it.each(COMMANDS)('%s', async (command) => {
    const ours = { stdout: '', stderr: '' }
    const exitCode = await terminal.run(command, {
      write: (text, stream) => {
        ours[stream] += text
      },
    })
    const env = { PATH: process.env.PATH, HOME: folder, KUBECONFIG: join(folder, 'config'), TZ: 'UTC' }
    const real = await new Promise<string>((resolve) =>
      execFile('bash', ['-c', command], { cwd: folder, env }, (error, stdout, stderr) =>
        resolve(`${stdout}\nstderr: ${stderr}\nexit: ${error?.code ?? 0}`),
      ),
    )
    for (const cluster of clusters) await cluster.run(1_000)
    const hasAges = /^kubectl (describe|events)/.test(command)
    const comparable = (text: string) => inInstalledWording(hasAges ? withoutAges(text) : text)
    expect(comparable(`${ours.stdout}\nstderr: ${ours.stderr}\nexit: ${exitCode}`)).toBe(comparable(real))
  })
})

/** The width of a column depends on its ages, so the spaces in tables with ages go, too. */
function withoutAges(text: string): string {
  return text
    .replace(/(?<= {2}|^|over )((\d+[ydhs])+|\d+m\d+s|\d+m(?= \(x|\))|<invalid>)(?=[ )]|$)/gm, 'AGE')
    .replace(/^.*(\bAGE\b|\bAge\b|LAST SEEN|---).*$/gm, (line) => line.replace(/ +/g, ' '))
}
