/**
 * Makes CustomResourceDefinitions work: accepts their names, serves their kinds, and deletes the objects of a kind
 * together with its definition.
 *
 * Every API server does this on its own. They may work at the same time, because each decision is based on the newest
 * version of the definition. A server announces a kind (`Established`) only after it serves the kind itself.
 *
 * Source: apiextensions-apiserver `pkg/controller/{status,establish,finalizer}`.
 */
import { toRfc3339 } from '#apiserver/deletion.ts'
import type { CustomResourceDefinition, Stored } from '#kit/api/objects.ts'
import { hasReason } from '#kit/api/status-error.ts'
import type { KindRow } from '#kit/contracts/kinds.ts'
import type { Log } from '#kit/contracts/log.ts'
import type { Extension } from '../../extension.ts'
import { type Condition, isTrue, withCondition } from '../../kinds/conditions.ts'
import { customKindOf } from '../../kinds/custom-kind.ts'
import { DEFINITIONS, storageKey } from '../../storage/keys.ts'
import type { ApiContext } from '../../verbs/context.ts'
import type { UpdateStrategy } from '../../verbs/strategy.ts'
import { updateObject } from '../../verbs/update.ts'
import { apiExtensionRows, CLEANUP_FINALIZER, deleteInstances } from './kinds.ts'
import { acceptNames, hasItsNames } from './names.ts'
import { isServed, rowsOfDefinition } from './rows.ts'

type Definition = Stored<CustomResourceDefinition>

const RETRY_MS = 1_000
/** The longest time that a request for an unknown kind waits for definitions that another server has written. */
const CATCH_UP_MS = 200

/** Works until the caches stop. */
function startDefinitions(context: ApiContext, log: Log): void {
  new Definitions(context, log).start()
}

class Definitions {
  readonly #context: ApiContext
  readonly #log: Log
  /** By name. They stay the same until the definition changes what is served. */
  readonly #rows = new Map<string, { readonly of: string; readonly rows: readonly KindRow[] }>()
  /** The names of the definitions that are being processed. */
  readonly #busy = new Set<string>()

  constructor(context: ApiContext, log: Log) {
    this.#context = context
    this.#log = log
  }

  start(): void {
    this.#context.kinds.caughtUp = () => this.#cache.isNewest(CATCH_UP_MS)
    this.#cache.onChange('', () => this.#serveDefinitions())
  }

  get #cache() {
    return this.#context.caches.of(DEFINITIONS)
  }

  get #all(): readonly Definition[] {
    return this.#cache.sortedEntries().map(([, object]) => object as unknown as Definition)
  }

  /** Serves what is defined now, and works on every definition that is not settled. */
  #serveDefinitions(): void {
    if (this.#cache.stopped) return
    const { kinds, caches } = this.#context
    const served = this.#all.filter(isServed).toSorted((a, b) => (a.spec.group < b.spec.group ? -1 : 1))
    const rows = served.flatMap((definition) => this.#rowsOf(definition))
    caches.setCustom(rows)
    kinds.setCustom(rows)
    for (const definition of this.#all) void this.#settle(definition.metadata.name)
  }

  /** A definition that cannot be served must not prevent the others from being served. */
  #rowsOf(definition: Definition): readonly KindRow[] {
    const { name, uid, generation, deletionTimestamp } = definition.metadata
    const { acceptedNames, storedVersions } = definition.status ?? {}
    const of = JSON.stringify([uid, generation, deletionTimestamp, acceptedNames, storedVersions])
    const known = this.#rows.get(name)
    if (known?.of === of) return known.rows
    let rows: readonly KindRow[] = []
    try {
      rows = rowsOfDefinition(definition)
    } catch (error) {
      this.#log.error(`serving the kind of ${definition.metadata.name}`, error)
    }
    this.#rows.set(name, { of, rows })
    return rows
  }

  /** Works on one definition until there is nothing left to do. */
  async #settle(name: string): Promise<void> {
    if (this.#busy.has(name)) return
    this.#busy.add(name)
    try {
      while (await this.#step(name));
    } catch (error) {
      // Another server was faster, or the definition is gone. In both cases there will be a change.
      const isOver = hasReason(error, 'Conflict') || hasReason(error, 'NotFound') || this.#cache.stopped
      if (isOver) return
      this.#log.error(`custom resource definition ${name}`, error)
      this.#context.clock.setTimer(RETRY_MS, () => this.#serveDefinitions())
    } finally {
      this.#busy.delete(name)
    }
  }

  /** @returns whether the definition has changed */
  async #step(name: string): Promise<boolean> {
    const definition = this.#find(name)
    if (!definition || this.#cache.stopped) return false
    if (definition.metadata.finalizers?.includes(CLEANUP_FINALIZER) && definition.metadata.deletionTimestamp) {
      await this.#cleanUp(definition)
      return true
    }
    if (!hasItsNames(definition) || !isTrue(definition, 'NamesAccepted')) return this.#acceptNames(definition)
    if (isTrue(definition, 'Established')) return false
    return this.#write(definition, (current) => ({ ...current, status: this.#with(current, ESTABLISHED) }))
  }

  #find(name: string): Definition | undefined {
    return this.#cache.cache.get(storageKey(DEFINITIONS, undefined, name)) as unknown as Definition | undefined
  }

  #acceptNames(definition: Definition): Promise<boolean> {
    const others = this.#all.filter(
      ({ metadata, spec }) => spec.group === definition.spec.group && metadata.name !== definition.metadata.name,
    )
    return this.#write(definition, (current) => {
      const { names, condition } = acceptNames(current, others)
      const status = { ...this.#with(current, condition), acceptedNames: names }
      const established = condition.status === 'True' ? INSTALLING : NOT_ACCEPTED
      return {
        ...current,
        status: isTrue(current, 'Established') ? status : this.#with({ ...current, status }, established),
      }
    })
  }

  async #cleanUp(definition: Definition): Promise<void> {
    await this.#write(definition, (current) => ({ ...current, status: this.#with(current, DELETING) }))
    const isEstablished = isTrue(definition, 'Established')
    const row = this.#context.kinds.rows.find(
      ({ resource: { group, plural } }) => `${plural}.${group}` === definition.metadata.name,
    )
    if (isEstablished && row)
      await deleteInstances(this.#context, customKindOf(row.resource)?.conversion?.storage ?? row)
    await this.#write(definition, (current) => {
      const finalizers = current.metadata.finalizers?.filter((finalizer) => finalizer !== CLEANUP_FINALIZER)
      const status = this.#with(current, isEstablished ? DELETED : NEVER_ESTABLISHED)
      return { ...current, metadata: { ...current.metadata, finalizers }, status }
    })
  }

  #with(definition: CustomResourceDefinition, condition: Condition) {
    return withCondition(definition.status, condition, toRfc3339(this.#context.clock.now()))
  }

  /** Writes the status, and waits until the cache has it. Does not write if nothing changes. */
  async #write({ metadata }: Definition, change: (current: Definition) => Definition): Promise<boolean> {
    const target = { row: apiExtensionRows[0]!, namespace: '', name: metadata.name }
    const { object } = await updateObject(
      this.#context,
      target,
      (current) => ({ draft: structuredClone(change(current as unknown as Definition)), warnings: [] }),
      { dryRun: false, fieldValidation: 'Ignore' },
      OWN_UPDATE,
    )
    const { resourceVersion } = object.metadata ?? {}
    await this.#cache.waitFor(Number(resourceVersion), RETRY_MS)
    return resourceVersion !== metadata.resourceVersion
  }
}

/** As for `/status`, but the server may also remove its finalizer. */
const OWN_UPDATE: UpdateStrategy = { subresource: 'status', prepare: (draft) => draft, validate: () => [] }

const INSTALLING: Condition = {
  type: 'Established',
  status: 'False',
  reason: 'Installing',
  message: 'the initial names have been accepted',
}
const ESTABLISHED: Condition = { ...INSTALLING, status: 'True', reason: 'InitialNamesAccepted' }
const NOT_ACCEPTED: Condition = { ...INSTALLING, reason: 'NotAccepted', message: 'not all names are accepted' }

const DELETING: Condition = {
  type: 'Terminating',
  status: 'True',
  reason: 'InstanceDeletionInProgress',
  message: 'CustomResource deletion is in progress',
}
const DELETED: Condition = {
  type: 'Terminating',
  status: 'False',
  reason: 'InstanceDeletionCompleted',
  message: 'removed all instances',
}
const NEVER_ESTABLISHED: Condition = {
  ...DELETED,
  reason: 'NeverEstablished',
  message: 'resource was never established',
}

export const customResources: Extension = { kinds: apiExtensionRows, start: startDefinitions }
