/** The report of a failed check shows the last call of the learner's code. Pods and containers are told in few words. */
import type { ContainerStatus as ApiContainerStatus, ContainerState, Pod } from '#kit/api/objects.ts'
import type { ContainerStatus } from '#kit/contracts/cri.ts'
import type { RuntimePodStatus } from '#kubelet/given/runtime/runtime-pod-status.ts'
import { describeValue } from '#testing/by-meaning.ts'
import { deepFreeze } from '#testing/deep-freeze.ts'
import { noteInput } from '#testing/lab-test.ts'
import { NOW } from './fixtures.ts'

/** The exports of a module, with functions that note and freeze their arguments first. */
export function withNotedInputs<Module extends object>(module: Module): Module {
  const exports = Object.entries(module).map(([name, part]) => {
    if (typeof part !== 'function') return [name, part]
    const noted = (...inputs: unknown[]) => {
      noteInput(`${name}(${inputs.map(inShort).join(', ')})`)
      return part(...inputs.map(deepFreeze))
    }
    return [name, noted]
  })
  return Object.fromEntries(exports) as Module
}

export function inShort(value: unknown): string {
  if (typeof value === 'number' && value >= NOW) return new Date(value).toISOString().slice(11, 23).replace('.000', '')
  if (typeof value !== 'object' || value === null) return describeValue(value)
  if (Symbol.iterator in value) return `[${Array.from(value as Iterable<unknown>, inShort).join(', ')}]`
  if ('kind' in value && value.kind === 'Pod') return podInShort(value as Pod)
  if ('sandboxes' in value) return runtimeInShort(value as RuntimePodStatus)
  if ('podSandboxId' in value) return attemptInShort(value as ContainerStatus)
  if ('restartCount' in value) return statusInShort(value as ApiContainerStatus)
  const fields = Object.entries(value).filter(([, field]) => field !== undefined)
  return fields.length > 0 ? `{ ${fields.map(([name, field]) => `${name}: ${inShort(field)}`).join(', ')} }` : '{}'
}

function podInShort({ metadata, spec }: Pod): string {
  const names = (containers: readonly { name: string }[] = []) => containers.map(({ name }) => name).join(' ')
  return facts([
    `pod with ${names(spec?.containers)}`,
    spec?.initContainers && `init containers [${names(spec.initContainers)}]`,
    spec?.restartPolicy,
    spec?.terminationGracePeriodSeconds !== undefined && `${spec.terminationGracePeriodSeconds} s in the spec`,
    metadata?.deletionTimestamp && `deletion at ${metadata.deletionTimestamp.slice(11, 19)}`,
    metadata?.deletionGracePeriodSeconds !== undefined && `deleted with ${metadata.deletionGracePeriodSeconds} s`,
  ])
}

function runtimeInShort({ sandboxes, containers }: RuntimePodStatus): string {
  const attempts = containers.map(
    (one) => attemptInShort(one) + (sandboxes.length > 1 ? ` in ${one.podSandboxId}` : ''),
  )
  const all = [...sandboxes.map(({ id, state }) => `${id} ${state}`), ...attempts]
  return facts(all.length > 0 ? all : ['nothing in the runtime'])
}

function attemptInShort({ id, state, exitCode }: ContainerStatus): string {
  return `${id} ${state}${state === 'CONTAINER_EXITED' ? ` with ${exitCode}` : ''}`
}

function statusInShort({ name, state, lastState, ready }: ApiContainerStatus): string {
  return facts([
    `${name} ${stateInShort(state)}`,
    lastState?.terminated && `last ${stateInShort(lastState)}`,
    ready && 'ready',
  ])
}

function stateInShort({ running, terminated }: ContainerState = {}): string {
  if (terminated) return `terminated with ${terminated.exitCode}`
  return running ? 'running' : 'waiting'
}

function facts(all: readonly (string | false | undefined)[]): string {
  return `<${all.filter(Boolean).join(', ')}>`
}
