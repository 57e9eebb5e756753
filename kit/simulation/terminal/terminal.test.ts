/** @module-tag slow */
import { beforeAll, describe, expect, it } from 'vitest'
import { createCluster, type SimulatedCluster } from '../cluster.ts'
import { scriptOf, whyNotRunnable } from './can-run.ts'
import { exampleFiles } from './example-files.ts'
import { isComplete } from './shell/parse.ts'
import { createTerminal, type Terminal } from './terminal.ts'

const OPTIONS = { seed: 5, nodes: 2, leaderElection: false }

let cluster: SimulatedCluster
let terminal: Terminal
let editor: (text: string) => string | undefined

async function type(script: string): Promise<string> {
  let output = ''
  const exitCode = await terminal.run(script, {
    write: (text) => {
      output += text
    },
  })
  return exitCode === 0 ? output : `${output}[${exitCode}]`
}

beforeAll(async () => {
  cluster = await createCluster(OPTIONS)
  terminal = createTerminal({ cluster, files: exampleFiles(), edit: async (text) => editor(text) })
  await type('kubectl apply -f kit/examples/hello.yaml; kubectl wait --for=condition=Ready pods --all; sleep 2')
})

describe('the shell', () => {
  it.each([
    [`A='x  y'; echo $A "$A" '$A' a\\ b $NONE "" end # remark`, 'x y x  y $A a b  end\n'],
    ['export B=$(echo one | tr o O); B=two true; echo "$B"', 'One\n'],
    ['N=1; cat <<END\n$N \\$N\nEND\ncat <<"END"\n$N\nEND', '1 $N\n$N\n'],
    ['false && echo a || echo b $?', 'b 1\n'],
    ['echo a > f; echo b >> f; cat < f | wc -l; cat nosuch 2>/dev/null', '2\n[1]'],
    ['for i in b a b; do echo $i; done | sort | uniq -c', '      1 a\n      2 b\n'],
    ["seq 9 | grep -A1 '2\\|7'", '2\n3\n--\n7\n8\n'],
    ['seq 9 | grep -vE "[1-4]|9" | tail -n +2 | head -2', '6\n7\n'],
    ['echo -n aä | base64 | base64 -d; cut -d: -f2 <<< a:b', 'aäb\n'],
    ['echo a > gone; rm ./gone; rm -f gone; rm gone', 'rm: gone: No such file or directory\n[1]'],
    [
      'F=kit/examples/hello.yaml; echo > $F; rm $F; grep -c "kind: Service" $F; rm $F',
      expect.stringMatching(/^\S+ has its original text again\.\n1\nrm: .* cannot be removed\.\n\[1\]$/),
    ],
    ['timeout 1 sleep 5', '[124]'],
    ['echo a; while true; do echo b; done', expect.stringMatching(/^"while .*" needs a real shell.*\n\[2\]$/)],
    ['vim', expect.stringMatching(/^vim: command not found.*\n\[127\]$/)],
    ['kubectl port-forward web 80', expect.stringContaining('"kubectl port-forward" needs the real kubectl')],
    ['kubectl debug -it client --image=busybox', expect.stringMatching(/needs the real kubectl.*kubectl exec POD/)],
    ['kubectl get pods --chunk-size=1', expect.stringContaining('has no flag --chunk-size')],
    ['k get po client -o name', 'pod/client\n'],
    ['kubectl gt pods', 'error: unknown command "gt" for "kubectl"\n\nDid you mean this?\n\tget\n[127]'],
    ['kubectl rollout stats', expect.stringContaining('Did you mean this?\n\tstatus')],
    ['kubctl get pods', expect.stringContaining('Did you mean kubectl?')],
    ['kubectl version', expect.stringContaining('Server Version: v1.37')],
    ['kubectl cluster-info', expect.stringContaining('control plane is running')],
    ['kubectl config current-context', 'simulation\n'],
    ['kubectl --context brain-and-muscle-default get pod client -o name', 'pod/client\n'],
    ['kubectl delete pod client --context=work', expect.stringContaining('context "work" does not exist')],
    ['kubectl explain deploy.spec.template.spec', expect.stringMatching(/containers +<\[\]Container> -required-/)],
    ['kubectl describe pods --show-events | grep -c ^Events', '4\n'],
    ['kubectl describe pods | grep ^Events', '[1]'],
    ['kubectl describe pod cli | grep ^Events', '[1]'],
    ['kubectl describe pod client | grep -c ^Events', '1\n'],
    ['kubectl describe pod client --show-events=false | grep ^Events', '[1]'],
    ['kubectl autoscale deploy hello --max=5 --cpu=50% --dry-run=client -o yaml', expect.stringMatching(/ation: 50\n/)],
    ['kubectl autoscale deploy hello --max=5 --cpu=500m', expect.stringContaining('needs a percentage such as 50%')],
    ['kubectl explain pod.spek', 'error: field "spek" does not exist\n[1]'],
    ['kubectl apply -f hello.yaml', expect.stringContaining('Did you mean kit/examples/hello.yaml?')],
    ['curl hello', expect.stringContaining('kubectl exec POD -- curl hello')],
    ["# It's mine.\napiVersion: v1\nkind: Pod", expect.stringContaining('kubectl apply -f pasted.yaml')],
    ['tail -1 pasted.yaml', 'kind: Pod\n'],
    ['echo "\u001b[2Ja\rb\u009b\u202e"', '^[[2Ja^Mb\\u009b\\u202e\n'],
    ['A=x; for i in $(seq 23); do A=$A$A; done', expect.stringContaining('room for 4 million characters')],
  ])('runs %j', async (script, output) => expect(await type(script)).toEqual(output))

  it.each([
    'for i in $(seq 9999); do for j in $(seq 9999); do true; done; done',
    'for i in $(seq 9999); do kubectl get nodes; done',
    `kubectl exec client -- sh -c 'A="sh -c \\"\\$A\\""; sh -c "$A"'`,
  ])('lets Ctrl-C end %j', async (script) => {
    const interrupt = new AbortController()
    // Ctrl-C is an event, so it arrives only if the script yields to the event loop.
    setImmediate(() => interrupt.abort())
    expect(await terminal.run(script, { write() {}, signal: interrupt.signal })).toBe(130)
  })

  it('knows when another line must follow', () => {
    expect(["echo 'a", 'echo a |', 'echo \\', 'cat <<END\na', 'for i in a; do'].filter(isComplete)).toEqual([])
    expect(['echo a', 'echo )', 'cat <<END\na\nEND'].every(isComplete)).toBe(true)
  })

  it.each([
    ['kubectl rollout st', ['status']],
    ['kubectl -n kube-system get svc k', ['kube-dns']],
    ['kubectl describe deploy/h', ['deploy/hello']],
    ['echo; kubectl logs c', ['client']],
    ['kubectl drain ', ['node-1', 'node-2']],
    ['kubectl get configm', ['configmaps']],
    ['kubectl get pods --show-l', ['--show-labels']],
    ['kubectl get pods --namespace=kube-s', ['kube-system']],
    ['kubectl apply -f kit/examples/h', ['kit/examples/hello.yaml']],
    ['npm run cluster -- kill kube-s', ['kube-scheduler']],
    ['kubectl get nosuch ', []],
  ])('completes %j', (line, candidates) => expect(terminal.complete(line).candidates).toEqual(candidates))
})

describe('kubectl', () => {
  it('streams a watch through a pipe, until Ctrl-C', async () => {
    const interrupt = new AbortController()
    let output = ''
    const write = (text: string) => {
      output += text
      if (text.includes('Running')) interrupt.abort()
    }
    const script = 'kubectl run late --image=web; kubectl get pods -w | grep late; echo never'
    expect(await terminal.run(script, { write, signal: interrupt.signal })).toBe(130)
    expect(output).toMatch(/late .*Pending.*Running[^\n]*\n$/s)
    expect(await type('kubectl get pods -w | head -1')).toMatch(/^NAME .*\n$/)
  })

  it('shows the log of a container that has crashed, and says why another has none', async () => {
    await type("kubectl run crash --image=web -- sh -c 'echo one; sleep 3; echo two; exit 3'; sleep 1")
    expect(await type('kubectl logs crash -p')).toContain(
      'previous terminated container "crash" in pod "crash" not found',
    )
    expect(await type('kubectl logs crash -f')).toMatch(/^one\n/)
    expect(await type('sleep 6; kubectl logs crash -p --tail=1')).toBe('two\n')
    expect(await type('kubectl describe pod cra')).toMatch(
      /CrashLoopBackOff\s+Last State: +Terminated\s+Reason: +Error\s+Exit Code: +3/,
    )
    expect(await type('kubectl exec crash -- env')).toContain('it is not running')
    expect(await type('kubectl events --for pod/crash --types=Warning')).toContain('Back-off restarting')
  })

  it("runs a command with the pod's variables, files and policies", async () => {
    const manifest = `{apiVersion: v1, kind: Pod, metadata: {name: reader}, spec: {
      volumes: [{name: v, configMap: {name: settings, defaultMode: 0644}}],
      containers: [{name: c, image: web, env: [{name: A, value: b}], volumeMounts: [{name: v, mountPath: /etc/app}]}]}}`
    await type(
      `kubectl create cm settings --from-literal=colour=red; kubectl apply -f - <<< '${manifest}'; ` +
        'kubectl wait --for=condition=Ready pod/reader',
    )
    expect(await type("kubectl get pod reader -o jsonpath='{.spec.volumes[0].configMap.defaultMode}'")).toBe('420')
    expect(await type("kubectl exec reader -- sh -c 'echo $A; cat /etc/app/colour'")).toBe('b\nred')
    expect(await type('kubectl exec reader -- curl -s hello')).toMatch(/^hello-.*port 8080/)
    expect(await type('kubectl exec reader -- nslookup nosuch')).toContain('NXDOMAIN')
    expect(await type('kubectl exec reader --as anna -- env')).toContain('Forbidden')
    await type('kubectl apply -f kit/examples/deny-all.yaml; sleep 2')
    expect(await type('kubectl exec client -- wget -T 1 -qO- http://hello')).toMatch(/Connection refused.*\[1\]$/s)
  })

  it('opens the editor again after a refusal, with the reason', async () => {
    editor = (text) =>
      text.startsWith('# Deployment.apps "hello" is invalid')
        ? text.replace('replicas: -1', 'replicas: 2')
        : text.replace('replicas: 3', 'replicas: -1')
    expect(await type('kubectl edit deploy hello; kubectl get deploy hello -o jsonpath={.spec.replicas}')).toBe(
      'deployment.apps/hello edited\n2',
    )
    editor = () => undefined
    expect(await type('kubectl edit deploy hello')).toBe('Edit cancelled, no changes made.\n')
  })

  it('retries an eviction that a budget refuses', async () => {
    await type('kubectl create pdb hello --selector=app=hello --max-unavailable=0; sleep 1')
    const node = await type("kubectl get pods -l app=hello -o jsonpath='{.items[0].spec.nodeName}'")
    const drain = `kubectl drain ${node} --pod-selector=app=hello`
    expect(await type(`${drain} --timeout=6s`)).toMatch(/(will retry after 5s.*){2}did not complete/s)
    expect(await type(`${drain} & sleep 1; kubectl delete pdb hello`)).toMatch(/ evicted\nnode\/node-\d drained\n$/)
  })
})

it("has the kit's commands, and etcdctl", async () => {
  expect(await type('npm run cluster -- explain pod/client')).toContain('is not feasible')
  expect(await type('kubectl get cs')).toMatch(/scheduler +Healthy.*controller-manager +Healthy.*etcd-0 +Healthy/s)
  expect(await type('npm run cluster -- kill kube-scheduler; npm run cluster -- status')).toMatch(
    /kube-scheduler +down/,
  )
  expect(await type('kubectl get cs')).toMatch(/scheduler +Unhealthy.*controller-manager +Healthy/s)
  expect(await type('etcdctl get /registry/pods/default/cl --prefix --keys-only')).toBe(
    '/registry/pods/default/client\n\n',
  )
  expect(await type('npm run cluster -- kill etcd-1; etcdctl get /registry --prefix; sleep 3')).toContain(
    'deadline exceeded',
  )
})

it('replays all of this from the seed and the moves', async () => {
  await type('timeout 2 kubectl events -w; kubectl create deployment last --image=web; sleep 2')
  const replay = await createCluster(OPTIONS)
  for (const move of JSON.parse(JSON.stringify(cluster.moves))) await replay.play(move)
  expect(replay.journal.digest).toBe(cluster.journal.digest)
})

it("makes a script of a guide's block, and says why one cannot run", () => {
  expect(scriptOf('kubectl get pods -w &\nkill $!\nkubectl get pods -w')).toBe(
    'timeout 20 kubectl get pods -w &\nkubectl get pods -w',
  )
  expect(whyNotRunnable('kubectl get cm -o yaml > a.yaml; kubectl apply -f a.yaml', [])).toBeUndefined()
  expect(whyNotRunnable('kubectl apply -f a.yaml', [])).toContain('no file a.yaml')
  expect(whyNotRunnable('echo $(docker ps)')).toContain('docker: command not found')
  expect(whyNotRunnable('kubectl exec -it web -- sh')).toContain('no interactive shell')
})
