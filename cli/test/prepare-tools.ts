/**
 * Prepares the tools of the machine that the chosen tests need. A Docker engine is installed and started where that is
 * possible: on Debian and Ubuntu, as root. In CI, the other tools are installed, too. Elsewhere they are only named,
 * because the tests that need them are skipped.
 */
import { ensureDockerEngine } from '#cluster/engine/ensure-docker-engine.ts'
import { aptInstall, hasProgram } from '#cluster/engine/host-packages.ts'
import { findPluginFolder } from '#cluster/runtimes/pod-network.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Tool } from '#testing/tools.ts'
import { neededTools } from './needed-tools.ts'

/** Docker has an installation of its own, and Debian has no packages of Kubernetes 1.32. */
type DebianTool = Exclude<Tool, 'docker' | `kube${string}`>

/** Program → Debian package. The type demands a row for each tool that a test may ask for. */
const PACKAGES: Readonly<Record<DebianTool, string>> = {
  bwrap: 'bubblewrap',
  containerd: 'containerd',
  ptp: 'containernetworking-plugins',
  etcd: 'etcd-server',
  etcdctl: 'etcd-client',
  busybox: 'busybox-static',
  ip: 'iproute2',
  iptables: 'iptables',
  nft: 'nftables',
  chromium: 'chromium',
  'firefox-esr': 'firefox-esr',
  WebKitWebDriver: 'webkit2gtk-driver',
  Xvfb: 'xvfb',
  faketime: 'faketime',
  jq: 'jq',
  zsh: 'zsh',
}

const DEBIAN_TOOLS = Object.keys(PACKAGES) as DebianTool[]
const ALL_TOOLS: readonly Tool[] = ['docker', 'kubectl', ...DEBIAN_TOOLS]

/** @param testFiles from the repository's root */
export async function prepareTools(testFiles: readonly string[], report: (message: string) => void): Promise<void> {
  const needed = neededTools(testFiles, ALL_TOOLS)
  const fromDebian = DEBIAN_TOOLS.filter((tool) => needed.includes(tool))
  await installMissing(fromDebian, report)
  if (needed.includes('docker')) await ensureDockerEngine(report).catch((error) => report(describeError(error)))
  if (needed.includes('kubectl') && !(await hasProgram('kubectl'))) {
    report('kubectl is missing: the tests that drive the cluster with it cannot run.')
  }
}

async function installMissing(programs: readonly DebianTool[], report: (message: string) => void): Promise<void> {
  const missing: DebianTool[] = []
  for (const program of programs) if (!(await isInstalled(program))) missing.push(program)
  if (missing.length === 0) return
  const canInstall = process.getuid?.() === 0 && (await hasProgram('apt-get'))
  if (!process.env.CI || !canInstall) {
    report(`Not installed: ${missing.join(', ')}. Tests that need them ${process.env.CI ? 'fail' : 'are skipped'}.`)
    return
  }
  const packages = missing.map((program) => PACKAGES[program])
  report(`Installing ${packages.join(', ')} with apt`)
  const failure = await aptInstall(packages)
  if (failure !== undefined) report(`apt-get could not install them:\n${failure}`)
}

/** A network plugin is not on the PATH. */
async function isInstalled(program: DebianTool): Promise<boolean> {
  return program === 'ptp' ? findPluginFolder() !== undefined : hasProgram(program)
}
