/** Carries out the faults of `moves.ts`, and ends them when their time is over. */
import type { Timer } from '#kit/contracts/clock.ts'
import { checkFields } from './check-move.ts'
import type { Component } from './component.ts'
import type { Machine } from './machine.ts'
import type { Fault } from './moves.ts'
import type { ClusterWiring } from './parts.ts'

const DOWN_MS = 1_000

export class Faults {
  readonly #wiring: ClusterWiring
  /** By what is faulty. A new fault of the same kind replaces the old one, and its end. */
  readonly #ends = new Map<string, Timer>()

  constructor(wiring: ClusterWiring) {
    this.#wiring = wiring
  }

  /**
   * Throws if the fault is unknown, or names something that the cluster does not have. Otherwise returns how to begin
   * it.
   */
  prepare(fault: Fault): () => unknown {
    checkFields(fault)
    switch (fault.type) {
      case 'crash':
        return this.#forEach(fault, (component) =>
          this.#crash(component, fault.afterWrites ?? 0, fault.downMs ?? DOWN_MS),
        )
      case 'stop':
        return this.#forEach(fault, (component) => component.crash())
      case 'start':
        return this.#forEach(fault, (component) => component.start())
      case 'pause':
        return this.#forEach(fault, (component) => component.pause(fault.ms))
      case 'break-watches':
        return this.#forEach(fault, ({ link }) => link.breakWatches(fault.expired))
      case 'network':
        return this.#forEach(fault, ({ name, link }) => {
          link.faults = fault.faults
          this.#endAfter(`network ${name}`, fault.ms, () => {
            link.faults = {}
          })
        })
      case 'cut-off':
        return this.#onMachine(fault, (machine) => {
          this.#setCutOff(machine, true)
          this.#endAfter(`cut-off ${machine.name}`, fault.ms, () => this.#setCutOff(machine, false))
        })
      case 'power-off':
        return this.#onMachine(fault, (machine) => {
          this.#endAfter(`power-off ${machine.name}`, fault.ms, () => this.#powerOn(machine))
          return this.#powerOff(machine)
        })
      case 'restore-node':
        return this.#onMachine(fault, (machine) => this.#restore(machine))
      case 'exit-container':
        return () => this.#exitContainer(fault)
      case 'action': {
        const act = this.#wiring.actions.get(fault.name)
        if (!act) throw new Error(`This cluster has no action "${fault.name}".`)
        return () => act(fault.value ?? 0)
      }
      case 'heal':
        return () => this.#heal()
      default:
        throw new Error(`There is no move of the type "${(fault as Fault).type}". docs/simulation.md lists them.`)
    }
  }

  #forEach({ component: wanted }: { readonly component: string }, act: (component: Component) => void): () => void {
    const { components } = this.#wiring
    const found = components.filter(({ name }) => wanted === '*' || name === wanted)
    if (found.length > 0) return () => found.forEach(act)
    throw new Error(`There is no component ${wanted}. There are: ${components.map(({ name }) => name).join(', ')}.`)
  }

  #onMachine({ node }: { readonly node: string }, act: (machine: Machine) => unknown): () => unknown {
    const { machines } = this.#wiring
    const machine = machines.find(({ name }) => name === node)
    if (machine) return () => act(machine)
    throw new Error(`There is no node ${node}. There are: ${machines.map(({ name }) => name).join(', ')}.`)
  }

  #endAfter(key: string, ms: number | undefined, end: () => void): void {
    this.#ends.get(key)?.cancel()
    if (ms !== undefined) this.#ends.set(key, this.#wiring.loop.plan(ms, undefined, end))
  }

  #crash(component: Component, afterWrites: number, downMs: number): void {
    const key = `crash ${component.name}`
    this.#ends.get(key)?.cancel()
    if (afterWrites <= 0) {
      component.crash(downMs)
      return
    }
    // All writes pass through the API server and etcd.
    const countsAll = ['etcd', 'kube-apiserver'].includes(component.status.program)
    let left = afterWrites
    const cancel = this.#wiring.journal.onWrite(({ by }) => {
      if (!(countsAll || by === component.name) || --left > 0) return
      cancel()
      component.crash(downMs)
    })
    this.#ends.set(key, { cancel })
  }

  #componentsOn({ name }: Machine): Component[] {
    return this.#wiring.components.filter(({ node }) => node === name)
  }

  #setCutOff(machine: Machine, isCutOff: boolean): void {
    machine.isCutOff = isCutOff
    for (const { link } of this.#componentsOn(machine)) {
      link.isCut = isCutOff
      if (isCutOff) link.breakWatches()
    }
  }

  #powerOff(machine: Machine): Promise<void> {
    for (const component of this.#componentsOn(machine)) {
      component.hasPower = false
      component.crash()
    }
    return machine.powerOff()
  }

  #powerOn(machine: Machine): void {
    if (!machine.isOff) return
    machine.isOff = false
    for (const component of this.#componentsOn(machine)) {
      component.hasPower = true
      component.start()
    }
  }

  #restore(machine: Machine): void {
    this.#setCutOff(machine, false)
    this.#powerOn(machine)
  }

  async #exitContainer({
    namespace,
    pod,
    container,
    exitCode,
  }: Extract<Fault, { type: 'exit-container' }>): Promise<void> {
    for (const machine of this.#wiring.machines) {
      const running = (await machine.containersOf(namespace, pod, container)).find(
        ({ state }) => state === 'CONTAINER_RUNNING',
      )
      if (running) return machine.runtime.exit(running.id, exitCode)
    }
  }

  #heal(): void {
    for (const end of this.#ends.values()) end.cancel()
    this.#ends.clear()
    for (const machine of this.#wiring.machines) this.#restore(machine)
    for (const component of this.#wiring.components) {
      component.link.faults = {}
      if (this.#wiring.choiceFor(component.status) !== 'down') component.start()
    }
  }
}
