/**
 * The installation with the real npm, for a user whose `.npmrc` has many settings. The registry runs in this process.
 *
 * @module-tag slow
 */
import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import http from 'node:http'
import https from 'node:https'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buffer } from 'node:stream/consumers'
import { promisify } from 'node:util'
import { gzipSync } from 'node:zlib'
import { expect, it, onTestFinished } from 'vitest'
import { createAuthority } from '#cluster/certificates/pki.ts'
import { tarStream } from '#cluster/images/root-filesystem.ts'
import { writeFiles } from '#tests/testing/small-repository.ts'

const SETTINGS = `
allow-scripts=tool
dry-run=true
package-lock-only=true
location=global
install-strategy=linked
package-lock=false
lockfile-version=1
save=false
omit=optional
os=sunos
cpu=s390x
engine-strict=true
`
const HOST = 'company.invalid'
const TOKEN = 'the-login'
/** As esbuild does, the tool has its program in an optional package for this kind of machine. */
const PACKAGES = {
  tool: {
    version: '1.0.0',
    engines: { node: '1' },
    scripts: { install: 'exit 1' },
    optionalDependencies: { binding: '1.0.0' },
  },
  binding: { version: '1.0.0', os: [process.platform], cpu: [process.arch] },
}

async function pack(name: string, manifest: object) {
  const text = JSON.stringify({ name, ...manifest })
  const tar = tarStream(new Map([['/package/package.json', { kind: 'text', text, mode: 0o644 }]]))
  const archive = gzipSync(await buffer(tar))
  return { name, manifest, archive, integrity: `sha512-${createHash('sha512').update(archive).digest('base64')}` }
}

const packed = await Promise.all(Object.entries(PACKAGES).map(([name, manifest]) => pack(name, manifest)))

/**
 * As a company's registry, it has a path, a login and its own certificate authority, and only a proxy reaches it.
 * Returns the lines of `.npmrc` that lead to it.
 */
async function startRegistry(): Promise<string> {
  const answers = new Map<string | undefined, string | Buffer>()
  for (const { name, manifest, archive, integrity } of packed) {
    const path = `/company/${name}/-/${name}-1.0.0.tgz`
    const versions = { '1.0.0': { name, ...manifest, dist: { integrity, tarball: `https://${HOST}${path}` } } }
    answers.set(`/company/${name}`, JSON.stringify({ name, versions }))
    answers.set(path, archive)
  }
  const authority = await createAuthority()
  const certificate = await authority.issue({ commonName: HOST, usages: ['server'], dnsNames: [HOST] })
  const registry = https.createServer(certificate, ({ url, headers }, response) => {
    const answer = headers.authorization === `Bearer ${TOKEN}` && answers.get(url)
    response.writeHead(answer ? 200 : 404).end(answer || '')
  })
  const proxy = http.createServer().on('connect', (_, socket) => {
    socket.write('HTTP/1.1 200 OK\r\n\r\n')
    registry.emit('connection', socket)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void proxy.close())
  return `
registry=https://${HOST}/company/
//${HOST}/company/:_authToken=${TOKEN}
https-proxy=http://127.0.0.1:${(proxy.address() as AddressInfo).port}
ca=${JSON.stringify(authority.cert)}
`
}

function lockFile(dependencies: object): string {
  const entries = packed.map(({ name, manifest, integrity }) => [
    `node_modules/${name}`,
    { ...manifest, integrity, hasInstallScript: name === 'tool', optional: name === 'binding' },
  ])
  return JSON.stringify({ lockfileVersion: 3, packages: { '': { dependencies }, ...Object.fromEntries(entries) } })
}

it.each([
  { folder: 'a clone', hasLock: true },
  { folder: 'a new workshop', hasLock: false },
])("$folder gets its packages once, from the user's registry, and runs no script", async ({ hasLock }) => {
  const dependencies = { tool: '1.0.0' }
  const root = writeFiles(mkdtempSync(join(tmpdir(), 'npm-settings-')), {
    'package.json': JSON.stringify({ scripts: { lab: 'node lab.mjs' }, dependencies }),
    ...(hasLock && { 'package-lock.json': lockFile(dependencies) }),
    'lab.mjs': `import { installPackages } from '${new URL('./install-packages.mjs', import.meta.url)}'
installPackages(process.cwd())
installPackages(process.cwd())`,
    'user.npmrc': `${await startRegistry()}update-notifier=false\n${SETTINGS}`,
  })
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  // `npm test` has put this machine's settings into the environment.
  const inherited = Object.entries(process.env).filter(([name]) => !/^npm_|_proxy$/i.test(name))
  const env = {
    ...Object.fromEntries(inherited),
    npm_config_userconfig: join(root, 'user.npmrc'),
    npm_config_cache: join(root, 'cache'),
    npm_config_prefix: join(root, 'global'),
  }

  const shell = process.platform === 'win32'
  const { stderr } = await promisify(execFile)('npm', ['run', 'lab'], { cwd: root, env, shell })

  expect(stderr.match(/.* dependencies .*/g)).toEqual(['Installing dependencies (once) …'])
  expect(existsSync(join(root, 'node_modules/binding/package.json'))).toBe(true)
  expect(readFileSync(join(root, 'package-lock.json'), 'utf8')).toContain('node_modules/binding')
})
