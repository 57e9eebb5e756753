/** `npm run cluster -- logs` and `kill`: the subcommands about one component. */
import { spawn } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import { type ClusterDirectory, clusterDirectory, nameFlag } from '#cluster/cluster-directory.ts'
import { noSuchComponent } from '#cluster/running-state.ts'

export function logs(component: string, { name, follow }: { name: string; follow?: boolean }): void {
  const directory = clusterDirectory(name)
  const file = directory.logFile(component)
  if (!existsSync(file)) throw new Error(noSuchComponent(component, loggedComponents(directory)))
  const child = spawn('tail', follow ? ['-n', '100', '-F', file] : ['-n', '+1', file], { stdio: 'inherit' })
  process.on('SIGINT', () => {})
  child.on('exit', (code) => {
    process.exitCode = code ?? 0
  })
}

export async function kill(component: string, { name }: { name: string }): Promise<void> {
  // It brings the bundler, which other subcommands do not need.
  const { killComponent } = await import('#cluster/kill-component.ts')
  console.log(await killComponent(clusterDirectory(name), component))
  console.log(`To see it: npm run cluster -- status${nameFlag(name)}`)
}

function loggedComponents({ logs }: ClusterDirectory): string[] {
  if (!existsSync(logs)) return []
  return readdirSync(logs).flatMap((file) => (file.endsWith('.log') ? [file.slice(0, -'.log'.length)] : []))
}
