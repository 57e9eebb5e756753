/** `kubectl create`, `run` and `expose`, and their error messages. */
import { generateKeyPairSync } from 'node:crypto'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { describeKubectl } from '../testing/describe-kubectl.ts'
import { deployment, pod } from '../testing/manifests.ts'

describeKubectl('create', ({ output, failure, run, server }) => {
  it('creates objects with their own commands, which send protobuf', async () => {
    // `create-each-kind.wire.test.ts` has the other kinds.
    const created: Readonly<Record<string, string>> = {
      'configmap cm1 --from-literal=a=b --from-literal=c=d': 'configmap/cm1',
      'serviceaccount sa1': 'serviceaccount/sa1',
      'service nodeport c2 --tcp=80:8080 --node-port=30123': 'service/c2',
      'deployment d1 --image=i:1 --replicas=2 --port=80 -- cmd arg': 'deployment.apps/d1',
    }
    for (const [command, name] of Object.entries(created)) {
      expect(await output(`create ${command}`)).toBe(`${name} created\n`)
    }
    const { client } = server()
    const configMap = await client.get(resources.configMaps, { namespace: 'default', name: 'cm1' })
    expect(configMap).toMatchObject({ data: { a: 'b', c: 'd' } })
    const service = await client.get(resources.services, { namespace: 'default', name: 'c2' })
    expect(service).toMatchObject({ spec: { type: 'NodePort', ports: [{ port: 80, nodePort: 30_123 }] } })
  })

  it('creates a TLS secret', async () => {
    const { cert, key } = await server().authority.issue({ commonName: 'web', usages: ['server'] })
    writeFileSync(join(server().kubectl.directory, 'web.crt'), cert)
    writeFileSync(join(server().kubectl.directory, 'web.key'), key)
    expect(await output('create secret tls s3 --cert=web.crt --key=web.key')).toBe('secret/s3 created\n')
    expect(await output('get secret s3 --no-headers')).toMatch(/^s3 +kubernetes\.io\/tls +2 +[\dms]+\n$/)
    const { privateKey } = generateKeyPairSync('ed25519')
    writeFileSync(join(server().kubectl.directory, 'other.key'), privateKey.export({ type: 'pkcs8', format: 'pem' }))
    expect(await failure('create secret tls s4 --cert=web.crt --key=other.key')).toContain(
      'private key type does not match',
    )
  })

  it('runs a pod, exposes a deployment, autoscales it', async () => {
    expect(await output('run one --image=img:1 --labels=a=b -- sleep 10')).toBe('pod/one created\n')
    expect(await output('run two --image=img:1 --env=A=b --port=80 --expose')).toBe(
      'service/two created\npod/two created\n',
    )
    expect(await output('expose deploy/d1 --name=web2 --port=80 --target-port=8080 --type=NodePort')).toBe(
      'service/web2 exposed\n',
    )
    expect(await output('get svc web2 --no-headers')).toMatch(
      /^web2 +NodePort +10\.96\.\S+ +<none> +80:3\d{4}\/TCP +[\dms]+\n$/,
    )
    expect(await output('autoscale deploy/d1 --min=1 --max=5 --cpu-percent=70')).toBe(
      'horizontalpodautoscaler.autoscaling/d1 autoscaled\n',
    )
    expect(await output('get hpa d1 --no-headers')).toMatch(
      /^d1 +Deployment\/d1 +cpu: <unknown>\/70% +1 +5 +0 +[\dms]+\n$/,
    )
  })

  it('supports --dry-run', async () => {
    expect(await output('create deployment dry --image=i --dry-run=server -o name')).toBe('deployment.apps/dry\n')
    expect(await output('create deployment dry --image=i --dry-run=client')).toBe(
      'deployment.apps/dry created (dry run)\n',
    )
    const text = await output('create deployment dry --image=i --dry-run=server -o yaml')
    expect(text).toMatch(/ {8}imagePullPolicy: Always\n {8}name: i\n {8}resources: \{\}\n/)
    expect(text).toMatch(/\nstatus: \{\}\n$/)
    expect(await failure('get deploy dry')).toContain('not found')
  })

  it("refuses invalid objects with upstream's messages", async () => {
    const create = (stdin: string, more = '') => failure(`create -f - ${more}`, { stdin })
    await server().create(pod('web-1'))
    expect(await create('apiVersion: v1\nkind: Pod\nmetadata: {name: BAD_NAME}\nspec: {containers: []}\n')).toBe(
      `The Pod "BAD_NAME" is invalid: \n* metadata.name: Invalid value: "BAD_NAME": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')\n* spec.containers: Required value\n`,
    )
    expect(await create('apiVersion: apps/v2\nkind: Deployment\nmetadata: {name: x}\n')).toBe(
      'error: resource mapping not found for name: "x" namespace: "" from "STDIN": no matches for kind "Deployment" in version "apps/v2"\nensure CRDs are installed first\n',
    )
    const requests = 'resources: {requests: {cpu: 2}, limits: {cpu: 1}}, ports: [{containerPort: 0}]'
    const wrong = [
      pod('web-1'),
      `${pod('bad')}  nosuch: 1\n`,
      pod('x').replace('metadata:', 'metadata:\n  namespace: nope'),
      'apiVersion: v1\nkind: Service\nmetadata: {name: bad}\nspec: {ports: [{port: 99999}]}\n',
      deployment('bad').replace('matchLabels: {app: bad}', 'matchLabels: {app: other}'),
      `apiVersion: v1\nkind: Pod\nmetadata: {name: q}\nspec: {containers: [{name: c, image: i, ${requests}}]}\n`,
      'apiVersion: batch/v1\nkind: Job\nmetadata: {name: bad}\nspec: {template: {spec: {containers: [{name: c, image: i}], restartPolicy: Always}}}\n',
    ]
    // One call for all of them: kubectl continues after an error.
    const failed = (reason: string, why: string) => `Error from server (${reason}): error when creating "STDIN": ${why}`
    expect((await create(wrong.join('---\n'))).trim().split('\n')).toEqual([
      failed('AlreadyExists', 'pods "web-1" already exists'),
      failed(
        'BadRequest',
        'Pod in version "v1" cannot be handled as a Pod: strict decoding error: unknown field "spec.nosuch"',
      ),
      failed('NotFound', 'namespaces "nope" not found'),
      failed(
        'Invalid',
        'Service "bad" is invalid: [spec.ports[0].port: Invalid value: 99999: must be between 1 and 65535, inclusive, spec.ports[0].targetPort: Invalid value: 99999: must be between 1 and 65535, inclusive]',
      ),
      failed(
        'Invalid',
        'Deployment.apps "bad" is invalid: spec.template.metadata.labels: Invalid value: {"app":"bad"}: `selector` does not match template `labels`',
      ),
      failed(
        'Invalid',
        'Pod "q" is invalid: [spec.containers[0].ports[0].containerPort: Required value, spec.containers[0].resources.requests: Invalid value: "2": must be less than or equal to cpu limit of 1]',
      ),
      failed(
        'Invalid',
        'Job.batch "bad" is invalid: spec.template.spec.restartPolicy: Required value: valid values: "OnFailure", "Never"',
      ),
    ])
  })

  it('warns about unknown fields with --validate=warn', async () => {
    expect(await run('create -f - --validate=warn', { stdin: `${pod('lenient')}  nosuch: 1\n` })).toEqual({
      code: 0,
      stdout: 'pod/lenient created\n',
      stderr: 'Warning: unknown field "spec.nosuch"\n',
    })
    expect(await run('create -f - --validate=ignore', { stdin: `${pod('careless')}  nosuch: 1\n` })).toEqual({
      code: 0,
      stdout: 'pod/careless created\n',
      stderr: '',
    })
  })

  it('creates tokens', async () => {
    expect(await output('create token sa1 --duration=1h')).toMatch(/^[\w-]+\.[\w-]+\.[\w-]+$/)
    expect(await output('create token sa1 --audience=vault')).toMatch(/^ey/)
    expect(await failure('create token nope')).toBe('error: failed to create token: serviceaccounts "nope" not found\n')
  })
})
