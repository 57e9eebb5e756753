/** `machine`: the provider's console. It reaches a machine also when the cluster's network does not. */
import { criLabels } from '#kit/contracts/cri.ts'
import type { SimulatedCluster } from '#simulation/cluster.ts'
import type { Fault } from '#simulation/moves.ts'
import { table } from '#simulation/terminal/columns.ts'
import { fail } from '#simulation/terminal/program.ts'
import type { Command } from '#simulation/terminal/terminal.ts'

const REBOOT_MS = 15_000
const USAGE = 'Usage: machine list | machine console NODE | machine power-off NODE | machine reboot NODE'

export interface MachineConsole {
  readonly command: Command
  /** Undefined for a move that the command cannot make. */
  describeMove(move: Fault): string | undefined
}

/** @param broken a machine that cannot be switched on */
export function machineConsole(broken: string | undefined): MachineConsole {
  return {
    describeMove(move) {
      if (move.type !== 'power-off' || !/^node-[123]$/.test(move.node)) return undefined
      if (move.ms === undefined) return `You switch ${move.node} off.`
      return move.ms === REBOOT_MS && move.node !== broken ? `You reboot ${move.node}.` : undefined
    },
    async command([verb = '', name], { cluster, out }) {
      const power = ({ state }: { state: string }) => (state === 'off' ? 'off' : 'on')
      if (verb === 'list') {
        out(table([['MACHINE', 'POWER'], ...cluster.nodes.map((node) => [node.name, power(node)])]))
        return 0
      }
      if (!['console', 'power-off', 'reboot'].includes(verb) || !name) fail(USAGE)
      const machine = cluster.nodes.find((each) => each.name === name) ?? fail(`There is no machine ${name}.`)
      if (verb === 'console') out(await screenOf(cluster, machine))
      else if (verb === 'power-off') {
        await cluster.play({ type: 'power-off', node: name })
        out(`${name} is off.\n`)
      } else {
        if (name === broken) fail(`${name} does not start: its power supply has failed. A technician comes tomorrow.`)
        await cluster.play({ type: 'power-off', node: name, ms: REBOOT_MS })
        out(`${name} is off, and starts again in ${REBOOT_MS / 1000} seconds.\n`)
      }
      return 0
    },
  }
}

async function screenOf(
  cluster: SimulatedCluster,
  { name, state, runtime }: SimulatedCluster['nodes'][number],
): Promise<string> {
  if (state === 'off') return `${name} has no power.\n`
  const kubelet = cluster.components.find((each) => each.name === `kubelet-${name}`)
  const running = (await runtime.listContainers()).filter((each) => each.state === 'CONTAINER_RUNNING')
  return table([
    ['cluster network:', state === 'cut-off' ? 'no link (the provider is looking for the broken cable)' : 'up'],
    ['storage network:', 'up'],
    ['kubelet:', kubelet?.state === 'running' ? 'running' : 'not running'],
    ['running pods:', running.map(({ labels }) => labels[criLabels.podName]).join(', ') || 'none'],
  ])
}
