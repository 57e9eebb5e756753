/**
 * The tools of the machine that some tests need. A Docker engine is installed and started where that is possible (Debian and
 * Ubuntu as root); with CI set the other tools are installed too, and without it only named, since the tests that need
 * them skip and say so.
 */
import { ensureDockerEngine } from '#cluster/engine/ensure-docker-engine.ts'
import { aptInstall, hasProgram } from '#cluster/engine/host-packages.ts'
import { describeError } from '#kit/contracts/log.ts'
import type { Tool } from '#testing/tools.ts'

/** Docker has an installation of its own, and Debian has no packages of Kubernetes 1.32. */
type DebianTool = Exclude<Tool, 'docker' | `kube${string}`>

/** Program → Debian package. The type demands a row for each tool that a test may ask for. */
const PACKAGES: Readonly<Record<DebianTool, string>> = {
  bwrap: 'bubblewrap',
  containerd: 'containerd',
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
}

export async function prepareTools(report: (message: string) => void): Promise<void> {
  await installMissing(report)
  try {
    await ensureDockerEngine(report)
  } catch (error) {
    report(describeError(error))
  }
  if (!(await hasProgram('kubectl'))) report('kubectl is missing: the tests that drive the cluster with it cannot run.')
}

async function installMissing(report: (message: string) => void): Promise<void> {
  const missing: DebianTool[] = []
  for (const program of Object.keys(PACKAGES) as DebianTool[]) if (!(await hasProgram(program))) missing.push(program)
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
