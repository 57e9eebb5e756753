/**
 * Plays incidents as a person does: with the command, bash and the real kubectl, in a folder of its own.
 *
 * @module-tag slow
 * @module-tag own-process
 */

import { execFile, execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { get } from 'node:https'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { loadKubeconfig } from '#kit/client/kubeconfig.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith } from '#testing/tools.ts'
import { readSolution } from '../components/read-bug.ts'
import { kitVersion } from '../kit-version.ts'
import { INCIDENTS } from '../list.ts'
import { scenarioOf, seedFor } from '../start.ts'

const FUNCTIONS = `incident() { "$NODE" "$START" incident "$@"; }
etcdctl() { incident etcdctl "$@"; }
`

describeWith(['kubectl'], 'npm run incident', () => {
  let folder: string
  let kubeconfig: string
  beforeAll(() => {
    folder = mkdtempSync(join(tmpdir(), 'incident-'))
    kubeconfig = join(folder, '.lab/incidents/kubeconfig')
  })
  afterAll(async () => {
    await bash('incident stop')
    rmSync(folder, { recursive: true, force: true })
  })

  function bash(script: string): Promise<{ exitCode: unknown; output: string }> {
    const own = { NODE: process.execPath, START: join(root, 'cli/start.mjs'), NO_COLOR: '1' }
    const env = { ...process.env, ...own, KUBECONFIG: kubeconfig, KUBECACHEDIR: join(folder, 'cache') }
    return new Promise((resolve) => {
      execFile('bash', ['-ec', FUNCTIONS + script], { cwd: folder, env }, (error, stdout, stderr) =>
        resolve({ exitCode: error?.code ?? 0, output: stdout + stderr }),
      )
    })
  }

  async function succeed(script: string): Promise<string> {
    const { exitCode, output } = await bash(script)
    expect(exitCode, `${script}\n${output}`).toBe(0)
    return output
  }

  async function open(id: string, cause?: string) {
    const incident = INCIDENTS.find((each) => each.id === id)!
    const number = INCIDENTS.indexOf(incident) + 1
    const seed = seedFor(incident, cause ?? incident.causes[0]!)
    const output = await succeed(`incident ${number} --seed ${seed}`)
    const { scenario } = scenarioOf(incident, seed)
    return { number, output, scenario, repair: Object.values(scenario.repairs)[0]! }
  }

  it('says what to do without an open incident, and for a wrong number', async () => {
    expect(await bash('incident check')).toEqual({
      exitCode: 2,
      output: expect.stringContaining('No incident is open'),
    })
    expect(await bash('incident 99')).toEqual({ exitCode: 2, output: expect.stringContaining('numbers 1 to') })
  })

  it('plays Pending pods: looks, stops, continues, repairs, and remembers it', async () => {
    const { number, output, scenario, repair } = await open('pending-pods', 'taint')
    expect(output).toMatch(/export KUBECONFIG=\S*\.lab\/incidents\/kubeconfig/)
    // The age is computed by kubectl, from the machine's clock.
    expect(await succeed('kubectl describe pods --show-events')).toMatch(/FailedScheduling +\d+[sm].*untolerated taint/)
    expect(await succeed('incident traffic')).toContain('connection refused')
    expect(await succeed('incident hint')).toMatch(/Hint 1 of 3(?![\s\S]*Hint 2)/)
    expect(await bash('incident check')).toEqual({ exitCode: 1, output: expect.stringContaining('Not solved yet') })
    await succeed(`${repair}; incident stop; incident ${number}`)
    const name = scenario.routes[0]!.expect.split(' ')[0]
    expect(await succeed(`kubectl rollout status deployment/${name}`)).toContain('successfully rolled out')
    expect(await succeed(`kubectl logs deployment/${name}`)).toContain('listening on :8080')
    expect(await succeed(`incident skip 5s; kubectl exec deployment/${name} -- wget -qO- ${name}`)).toMatch(
      /\w \d+\.\d+\.0/,
    )
    expect(await bash(`kubectl exec deployment/${name} -- nslookup nobody`)).toMatchObject({ exitCode: 1 })
    const debug = 'kubectl debug -qi $(kubectl get pods -o name | head -n 1) --profile=general --image=busybox'
    const runOnce = 'kubectl run once --rm -i --restart=Never --image=busybox'
    expect(await succeed(`${runOnce} -- wget -qO- ${name} </dev/null`)).toMatch(/\w \d+\.\d+\.0/)
    expect(await bash(`${runOnce} </dev/null`)).toEqual({
      exitCode: 127,
      output: expect.stringContaining('no interactive shell'),
    })
    expect(await succeed(`${debug} -- wget -qO- localhost:8080/healthz </dev/null`)).toMatch(/^ok$/m)
    expect(await succeed('incident check')).toMatch(/Solved.*You change nodes.*step 3\.4.*npm run incident 2/s)
    expect(await succeed('incident')).toMatch(/✓ +1 +Pods stay Pending +running/)
  })

  it('validates, edits, watches, and starts again', async () => {
    const apply = (field: string) =>
      `printf 'apiVersion: v1\\nkind: ConfigMap\\nmetadata: {name: a}\\n${field}: {b: one}' | kubectl apply -f -`
    expect((await bash(apply('dat'))).output).toContain('unknown field "dat"')
    await succeed(`${apply('data')}; KUBE_EDITOR='perl -pi -e s/one/two/' kubectl edit configmap a`)
    expect(await succeed('kubectl get configmap a -o jsonpath={.data.b}')).toBe('two')
    await succeed('kubectl run late --image=web; kubectl wait pod/late --for=condition=Ready --timeout=200s')
    expect((await bash('incident reset; kubectl get configmap a')).output).toContain('NotFound')
  })

  it('lets nobody in without the certificate, which only its owner can read', async () => {
    const { server, certificateAuthority: ca } = loadKubeconfig(kubeconfig)
    const codeOf = (path: string) =>
      new Promise((resolve) =>
        get(server + path, { ca, agent: false }, (response) => resolve(response.resume().statusCode)),
      )
    expect(server).toMatch(/^https:\/\/127\.0\.0\.1:/)
    expect([await codeOf('/api/v1/secrets'), await codeOf('/incident/stop')]).toEqual([401, 401])
    expect(statSync(kubeconfig).mode & 0o077).toBe(0)
  })

  it('leaves one server after two starts at once, also if a killed command has left its lock', async () => {
    const programs = join(folder, '.lab/incidents/programs/')
    const servers = () => execFileSync('ps', ['-eww', '-o', 'args='], { encoding: 'utf8' }).split(programs).length - 1
    mkdirSync(join(folder, '.lab/incidents'), { recursive: true })
    writeFileSync(join(folder, '.lab/incidents', `.running-${2 ** 31 - 1}`), 'a killed command')
    await succeed('incident 1 --seed 5 & incident 3 --seed 5; wait $!')
    await expect.poll(servers).toBe(1)
    await succeed('incident stop')
    await expect.poll(servers).toBe(0)
  })

  it('keeps the seed of a save that was cut off, also of one from release df213787', async () => {
    const saves = join(folder, '.lab/incidents/pending-pods')
    const released = readFileSync(join(root, 'extras/incidents/hand-in-df213787.fixture.json'), 'utf8')
    rmSync(join(saves, 'seed.json'))
    writeFileSync(join(saves, 'moves.json'), released.slice(0, -5))
    expect(await succeed('incident 1')).toMatch(/with the seed 5\..*damaged/s)
    expect(readdirSync(saves)).toContain('moves.json.damaged')
    await succeed('incident stop')
    writeFileSync(join(saves, 'moves.json'), released)
    expect(await succeed('incident check')).toMatch(/Solved.*incident-pending-pods-seed-5\.json/s)
  })

  it('says once that the cluster of a save from another version may differ', async () => {
    expect(await succeed('incident 1')).toContain('Another version of the kit')
    expect(await succeed('incident stop; incident 1')).not.toContain('Another version of the kit')
  })

  const sampledIncidents = sample(['endless-drain', 'frozen-cluster', 'monday'], {
    of: 'further incidents',
    only: ['endless-drain'],
  })
  it.each(sampledIncidents)('plays %s', async (id) => {
    const { repair, scenario } = await open(id)
    writeFileSync(join(folder, 'shop.yaml'), scenario.debrief.manifest ?? '')
    // People need longer between two commands than a script does.
    await succeed(repair.replaceAll('\n', '\nsleep 1\n'))
    expect(await succeed('incident check')).toContain('Solved')
  })

  it('lets the player fix a copy of the scheduler', { tags: 'not-sampled' }, async () => {
    await open('room-to-spare', 'soft-taint')
    const copy = (await succeed('incident code kube-scheduler')).match(/runs: (.*)/)![1]!
    const file = join(folder, copy, 'filters/taints.ts')
    expect(await succeed('kubectl get pods')).toContain('Pending')
    // A way around the bug does not count.
    await succeed('kubectl patch node node-1 -p \'{"spec":{"taints":null}}\'')
    expect(await bash('incident check')).toMatchObject({ exitCode: 1 })
    writeFileSync(file, `${readFileSync(file, 'utf8')}\nconst = 1`)
    expect((await bash('incident check')).output).toMatch(/code\/03-scheduler\/filters\/taints\.ts:\d+: /)
    const solution = readSolution(root, '03-scheduler/filters/taints.ts')
    // The scenario has no NoExecute taint. The tests of the step have one, and the checker runs them.
    writeFileSync(file, solution.replace(" || effect === 'NoExecute'", ''))
    expect(await bash('incident check')).toEqual({
      exitCode: 1,
      output: expect.stringMatching(/tests\s+of\s+step\s+3\.4/),
    })
    writeFileSync(file, solution)
    await succeed('incident stop')
    writeFileSync(join(folder, '.lab/incidents/room-to-spare/moves.json'), '')
    expect(await succeed('incident check')).toMatch(/Solved[\s\S]*begin to fail[\s\S]*\+ effect === 'NoSchedule'/)
    const handIn = JSON.parse(readFileSync(join(folder, '.lab/incidents/solved/incident-room-to-spare.json'), 'utf8'))
    expect(Object.keys(handIn.code)).toEqual(['03-scheduler/filters/taints.ts'])
    expect(handIn.kitVersion).toBe(kitVersion(root))
  })
})
