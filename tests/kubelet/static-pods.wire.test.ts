/** Static pods, as a recorded kubelet 1.32 treats them: file written, mirror pod deleted, file changed, file removed. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { checkStaticPod } from '#cluster/programs/check-static-pod.ts'
import type { Pod } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { silentLog } from '#kit/contracts/log.ts'
import { yamlText } from '#kit/yaml.ts'
import { describeWith } from '#testing/tools.ts'
import { type KubeletCluster, NODE, startKubeletCluster } from './testing/kubelet-cluster.ts'

describeWith(['kubectl'], 'a static pod', () => {
  const name = `web-${NODE}`
  const errors: string[] = []
  const warnings: string[] = []
  const log = {
    ...silentLog,
    warn: (text: string) => void warnings.push(text),
    error: (doing: string) => void errors.push(doing),
  }
  let directory: string
  let cluster: KubeletCluster
  const write = (greeting: string) => {
    const command = ['sh', '-c', `echo ${greeting}; trap "exit 0" TERM; sleep 1000`]
    const spec = { terminationGracePeriodSeconds: 1, containers: [{ name: 'main', image: 'demo:1', command }] }
    writeFileSync(join(directory, 'web.yaml'), yamlText({ kind: 'Pod', metadata: { name: 'web' }, spec }))
  }
  const isRunning = ({ status }: Pod) => status?.phase === 'Running'
  const uidOf = ({ metadata }: Pod) => metadata?.annotations?.['kubernetes.io/config.mirror']
  const sandboxes = async () => (await cluster.runtime.listPodSandbox()).map(({ id }) => id)

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), 'static-pods-'))
    write('one')
    writeFileSync(join(directory, 'notes.txt'), 'no manifest')
    cluster = await startKubeletCluster({ podManifestPath: directory, checkStaticPod, log })
  })
  afterAll(async () => {
    await cluster?.stop()
    rmSync(directory, { recursive: true, force: true })
  })

  it('runs, and has a mirror pod with its status', async () => {
    const { metadata } = await cluster.untilPod(name, isRunning)
    const uid = uidOf({ metadata })
    expect(metadata.annotations).toEqual({
      'kubernetes.io/config.hash': uid,
      'kubernetes.io/config.mirror': uid,
      'kubernetes.io/config.source': 'file',
    })
    expect(metadata.ownerReferences).toMatchObject([{ kind: 'Node', name: NODE, controller: true }])
    expect(await cluster.kubectl.output(`logs ${name}`)).toBe('one\n')
    expect(errors, 'there is nothing to complain about').toEqual([])
  })

  it('goes on when its mirror pod is deleted, which comes back', async () => {
    const before = await sandboxes()
    const { metadata } = await cluster.client.get<Pod>(resources.pods, { namespace: 'default', name })
    // A waiting kubectl can take the new mirror pod for the old one, and would wait for its end.
    await cluster.kubectl.output(`delete pod ${name} --wait=false`)
    await cluster.untilPod(name, (pod) => isRunning(pod) && pod.metadata?.uid !== metadata.uid)
    expect(await sandboxes()).toEqual(before)
  })

  it('is replaced when its file changes, and ends when the file is removed', async () => {
    const before = uidOf(await cluster.client.get<Pod>(resources.pods, { namespace: 'default', name }))
    write('two')
    await cluster.untilPod(name, (pod) => isRunning(pod) && uidOf(pod) !== before)
    expect(await cluster.kubectl.output(`logs ${name}`)).toBe('two\n')
    await expect.poll(sandboxes).toHaveLength(1)
    rmSync(join(directory, 'web.yaml'))
    await expect.poll(sandboxes).toEqual([])
    await expect.poll(() => cluster.kubectl.output('get pods')).toBe('')
  })

  it('is checked, and appears whatever is wrong with the files before it', async () => {
    const manifest = (metadata: string, fields = '') =>
      `{kind: Pod, metadata: {${metadata}}, ` +
      `spec: {containers: [{name: c, image: 'demo:1', command: [sleep, '600'], ${fields}}]}}\n`
    const files = {
      'a.yaml': manifest('name: number', 'env: [{name: PORT, value: 8080}]'),
      'b.yaml': manifest('name: Not_A_Name'),
      'c.yaml': manifest('name: homeless, namespace: missing'),
      'd.yaml': Buffer.from(`\ufeff${manifest('name: good', 'env: , stdin: yes, colour: red')}---\n`, 'utf16le'),
      'e.yaml': manifest('name: good'),
    }
    for (const [file, content] of Object.entries(files)) writeFileSync(join(directory, file), content)
    const good = await cluster.untilPod(`good-${NODE}`, isRunning)
    expect(good.spec?.containers[0]?.stdin).toBe(true)
    await expect.poll(() => warnings.at(-1)).toContain('e.yaml: an earlier file has the pod')
    const warning = warnings.at(-1)
    expect(warning).toMatch(/a\.yaml: json: cannot unmarshal number into Go struct field EnvVar/)
    expect(warning).toMatch(/b\.yaml: Pod "Not_A_Name-node-2" is invalid: metadata\.name/)
    expect(warning).toContain('d.yaml: unknown field "spec.containers[0].colour"')
    expect(warning).toContain('mirror pod missing/homeless-node-2: namespaces "missing" not found')
    const started = (await cluster.runtime.listPodSandbox()).map(({ metadata }) => metadata.name)
    expect(started.filter((one) => !/^(good|homeless)-/.test(one))).toEqual([])
  })
})
