/**
 * Tests that need a tool of the machine (Docker, kubectl, etcdctl, …) run where it is installed, are skipped with a warning where it is not, and fail
 * there if CI is set. So a green CI has run all of them.
 */
import { spawnSync } from 'node:child_process'
import { describe, it } from 'vitest'
import { searchPath } from '#cluster/images/host-program.ts'

export type Tool =
  | 'bwrap'
  | 'docker'
  | 'busybox'
  | 'containerd'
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
  | 'kube-apiserver'
  | 'kube-controller-manager'
  | 'kube-scheduler'

const probes: Record<Tool, readonly [string, ...string[]]> = {
  bwrap: ['bwrap', '--version'],
  docker: ['docker', 'version', '--format', '{{.Server.Version}}'],
  busybox: ['busybox', 'true'],
  containerd: ['containerd', '--version'],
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
  'kube-apiserver': ['kube-apiserver', '--version'],
  'kube-controller-manager': ['kube-controller-manager', '--version'],
  'kube-scheduler': ['kube-scheduler', '--version'],
}

const env = { ...process.env, PATH: searchPath().join(':') }
const answers = new Map<Tool, boolean>()

/** True if the tool is installed and works. */
export function hasTool(tool: Tool): boolean {
  let answer = answers.get(tool)
  if (answer === undefined) {
    const [command, ...args] = probes[tool]
    answer = spawnSync(command, args, { stdio: 'ignore', timeout: 20_000, env }).status === 0
    answers.set(tool, answer)
  }
  return answer
}

/** `describe`, for tests that need these tools. */
export function describeWith(tools: readonly Tool[], title: string, body: () => void): void {
  const missing = tools.filter((tool) => !hasTool(tool))
  if (missing.length > 0 && !process.env.CI) {
    console.warn(
      `SKIPPED: "${title}" needs ${missing.join(' and ')}, which this machine lacks (npm run doctor says how to get it).`,
    )
    describe.skip(title, body)
    return
  }
  describe(title, body)
}

/** `it`, for one test that needs these tools. */
export function itWith(tools: readonly Tool[]) {
  return it.skipIf(!process.env.CI && !tools.every(hasTool))
}
