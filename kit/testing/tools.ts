/**
 * Tests that need a tool of the machine (Docker, kubectl, etcdctl, …) run where it is installed, are skipped where it
 * is not, and fail there if CI is set. So a green CI has run all of them.
 */
import { spawnSync } from 'node:child_process'
import { devNull } from 'node:os'
import { describe, it, type TestOptions } from 'vitest'
import { searchPath } from '#cluster/images/host-program.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

export type Tool =
  | 'bwrap'
  | 'docker'
  | 'busybox'
  | 'containerd'
  | 'ptp'
  | 'kubectl'
  | 'etcd'
  | 'etcdctl'
  | 'ip'
  | 'iptables'
  | 'nft'
  | 'chromium'
  | 'firefox-esr'
  | 'WebKitWebDriver'
  | 'Xvfb'
  | 'faketime'
  | 'jq'
  | 'zsh'
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler'

const LOADER = new URL('../loading/register.mjs', import.meta.url).href
/** The exit code of the probe if an engine is there, but this user may not use it. */
const ENGINE_FORBIDDEN = 77
/** Tests reach containers directly, and mount folders of this machine. An engine such as Docker Desktop allows neither. */
const ENGINE_PROBE = `
  import Dockerode from 'dockerode'
  import { isEngineHere } from '#cluster/engine/engine-place.ts'
  import { refusalOf } from '#cluster/engine/ensure-docker-engine.ts'
  const docker = new Dockerode()
  if ((await refusalOf(docker)) === 'forbidden') process.exit(${ENGINE_FORBIDDEN})
  process.exit((await isEngineHere(docker)) ? 0 : 1)`

const probes: Record<Tool, readonly [string, ...string[]]> = {
  bwrap: ['bwrap', '--version'],
  docker: [process.execPath, '--import', LOADER, '--input-type=module', '--eval', ENGINE_PROBE],
  busybox: ['busybox', 'true'],
  containerd: ['containerd', '--version'],
  // A network plugin, which is not on the PATH.
  ptp: ['sh', '-c', 'ls /usr/lib/cni /usr/libexec/cni /opt/cni/bin | grep -qx ptp'],
  kubectl: ['kubectl', 'version', '--client'],
  etcd: ['etcd', '--version'],
  etcdctl: ['etcdctl', 'version'],
  ip: ['ip', '-Version'],
  iptables: ['iptables', '--version'],
  nft: ['nft', '--version'],
  chromium: ['chromium', '--version'],
  'firefox-esr': ['firefox-esr', '--version'],
  // It has no option that only prints something and succeeds.
  WebKitWebDriver: ['sh', '-c', 'command -v WebKitWebDriver'],
  Xvfb: ['Xvfb', '-help'],
  faketime: ['faketime', '--version'],
  jq: ['jq', '--version'],
  zsh: ['zsh', '--version'],
  'kube-apiserver': ['kube-apiserver', '--version'],
  'kube-controller-manager': ['kube-controller-manager', '--version'],
  'kube-scheduler': ['kube-scheduler', '--version'],
}

/** The kubectl of Google's Cloud SDK contacts the current cluster even for "version --client". */
const env = { ...process.env, PATH: searchPath().join(':'), KUBECONFIG: devNull }
const PROBE_OPTIONS = { timeout: 60_000, env, cwd: repositoryRoot }
const exitCodes = new Map<Tool, number | null>()

/** True if the tool is installed and works. */
export function hasTool(tool: Tool): boolean {
  return probe(tool) === 0
}

/** `describe`, for tests that need these tools. */
export function describeWith(tools: readonly Tool[], title: string, body: () => void): void {
  describe(title, skipWithout(process.env.CI ? [] : missingTools(tools)), body)
}

/** `it`, for one test that needs these tools. */
export function itWith(tools: readonly Tool[]): (title: string, body: () => Promise<void>) => void {
  return (title, body) => it(title, skipWithout(process.env.CI ? [] : missingTools(tools)), body)
}

/**
 * Options of `describe` or `it`, which skip the tests if anything is missing. `npm test` names the causes at its end.
 * @param missing each completes the sentence "These tests need …", and does not contain the word "and"
 */
export function skipWithout(missing: readonly string[]): TestOptions {
  return missing.length === 0 ? {} : { skip: true, meta: { lacks: missing.join(' and ') } }
}

/** What this user lacks of these tools, in words for `skipWithout`. */
export function missingTools(tools: readonly Tool[]): string[] {
  return tools
    .filter((tool) => !hasTool(tool))
    .map((tool) => {
      if (tool !== 'docker') return tool
      const isForbidden = process.platform === 'linux' && probe(tool) === ENGINE_FORBIDDEN
      return isForbidden ? 'permission to use the Docker engine' : 'a Docker engine that runs directly on Linux'
    })
}

/** Such as "1.32". Undefined without kubectl. */
export function kubectlVersion(): string | undefined {
  const [command, ...args] = probes.kubectl
  const { stdout } = spawnSync(command, [...args, '--output=json'], { ...PROBE_OPTIONS, encoding: 'utf8' })
  return /"gitVersion": "v(\d+\.\d+)/.exec(stdout ?? '')?.[1]
}

function probe(tool: Tool): number | null | undefined {
  if (!exitCodes.has(tool)) {
    const [command, ...args] = probes[tool]
    exitCodes.set(tool, spawnSync(command, args, { ...PROBE_OPTIONS, stdio: 'ignore' }).status)
  }
  return exitCodes.get(tool)
}
