# The steps that show harm, as a model wrote them that had seen no solution. The stubs' comments are left out.
# authoring/gate/figures.test.ts checks that no demo shows harm with them.
request-info.ts: |
  import type { ApiRequest, RequestInfo } from '#kit/contracts/apiserver.ts'

  const NAMESPACE_SUBRESOURCES: readonly string[] = ['status', 'finalize']

  export function parseRequestInfo(request: Pick<ApiRequest, 'method' | 'path' | 'query'>): RequestInfo {
    const [apiPrefix, ...afterPrefix] = splitPath(request.path)
    if (apiPrefix !== 'api' && apiPrefix !== 'apis') return nonResource(request)
    const [apiGroup, apiVersion, ...parts] = apiPrefix === 'api' ? ['', ...afterPrefix] : afterPrefix
    if (apiGroup === undefined || apiVersion === undefined || parts.length === 0) return nonResource(request)
    const namespace = parts[0] === 'namespaces' ? (parts[1] ?? '') : ''
    const inside = namespace !== '' && parts[2] !== undefined && !NAMESPACE_SUBRESOURCES.includes(parts[2])
    const [resource = '', pathName = '', subresource = ''] = inside ? parts.slice(2) : parts
    const verb = resourceVerb(request, pathName)
    const name = verb === 'list' || verb === 'watch' ? selectedName(request.query) : pathName
    return { isResourceRequest: true, verb, path: request.path, apiPrefix, apiGroup, apiVersion, namespace, resource, subresource, name }
  }

  export function resourceVerb({ method, query }: Pick<ApiRequest, 'method' | 'query'>, name: string): string {
    switch (method) {
      case 'GET':
      case 'HEAD':
        if (name) return 'get'
        return isTrue(query.watch) ? 'watch' : 'list'
      case 'POST':
        return 'create'
      case 'PUT':
        return 'update'
      case 'DELETE':
        return name ? 'delete' : 'deletecollection'
      default:
        return method.toLowerCase()
    }
  }

  export function isTrue(values: readonly string[] | undefined): boolean {
    const value = values?.[0]
    return value !== undefined && value.toLowerCase() !== 'false' && value !== '0'
  }

  function splitPath(path: string): string[] {
    return path
      .split('/')
      .filter((part) => part !== '')
      .map(decodeURIComponent)
  }

  function selectedName(query: ApiRequest['query']): string {
    const terms = (query.fieldSelector?.[0] ?? '').split(',')
    for (const term of terms) {
      const [, name] = /^metadata\.name==?([^=]+)$/.exec(term) ?? []
      if (name) return name
    }
    return ''
  }

  function nonResource({ method, path }: Pick<ApiRequest, 'method' | 'path'>): RequestInfo {
    return {
      isResourceRequest: false,
      verb: method.toLowerCase(),
      path,
      apiPrefix: '',
      apiGroup: '',
      apiVersion: '',
      namespace: '',
      resource: '',
      subresource: '',
      name: '',
    }
  }
storage/object-store.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import { knownStoredText, rememberStoredText } from '#apiserver/given/encoding/json-text.ts'
  import { ParseCache } from '#apiserver/given/storage/parse-cache.ts'
  import type { ApiObject, Stored } from '#kit/api/objects.ts'
  import { type KeyValueStore, singleKey, type TxnRequest, type TxnResponse } from '#kit/contracts/key-value-store.ts'

  const MAX_ATTEMPTS = 1_000

  export type UpdateOutcome =
    { readonly put: ApiObject; readonly lease?: string | undefined } | { readonly remove: true }

  export type Update = (current: Stored<ApiObject> | undefined) => Promise<UpdateOutcome>

  export function encodeObject(object: ApiObject): string {
    const { resourceVersion: _dropped, ...metadata } = object.metadata ?? {}
    return JSON.stringify({ ...object, metadata })
  }

  const texts = new WeakMap<ApiObject, string>()

  export function storedText(object: ApiObject): string {
    const known = texts.get(object) ?? knownStoredText(object)
    if (known !== undefined) return known
    const text = encodeObject(object)
    texts.set(object, text)
    return text
  }

  const versions = new ParseCache<Stored<ApiObject>>()

  export function storedObject(value: string, modRevision: number): Stored<ApiObject> {
    return versions.of(modRevision, value, () => rememberStoredText(decodeObject(value, modRevision), value))
  }

  export function atRevision(object: ApiObject, revision: number): Stored<ApiObject> {
    return { ...object, metadata: { ...object.metadata, resourceVersion: String(revision) } } as Stored<ApiObject>
  }

  export function decodeObject(value: string, modRevision: number): Stored<ApiObject> {
    return atRevision(JSON.parse(value), modRevision)
  }

  export function creation(key: string, object: ApiObject, lease?: string): TxnRequest {
    return { compare: { key, modRevision: 0 }, success: { put: { key, value: storedText(object), lease } } }
  }

  export function change(
    key: string,
    current: Stored<ApiObject> | undefined,
    outcome: UpdateOutcome,
  ): TxnRequest | undefined {
    const compare = { key, modRevision: Number(current?.metadata.resourceVersion ?? 0) }
    const failure = { get: { key } }
    if ('remove' in outcome) return { compare, success: { delete: { key } }, failure }
    const value = storedText(outcome.put)
    if (current && value === storedText(current)) return undefined
    return { compare, success: { put: { key, value, lease: outcome.lease } }, failure }
  }

  export function afterChange(
    current: Stored<ApiObject> | undefined,
    outcome: UpdateOutcome,
    answer: TxnResponse,
  ): { readonly done: Stored<ApiObject> } | { readonly current: Stored<ApiObject> | undefined } {
    if (!answer.succeeded) {
      return { current: answer.current && decodeObject(answer.current.value, answer.current.modRevision) }
    }
    if ('put' in outcome) return { done: storedObject(storedText(outcome.put), answer.revision) }
    return { done: atRevision(current!, answer.revision) }
  }

  export class ObjectStore {
    readonly #store: KeyValueStore

    constructor(store: KeyValueStore) {
      this.#store = store
    }

    async get(key: string): Promise<Stored<ApiObject> | undefined> {
      const { kvs } = await this.#store.range({ ...singleKey(key), limit: 1 })
      return kvs[0] && decodeObject(kvs[0].value, kvs[0].modRevision)
    }

    async create(key: string, object: ApiObject, lease?: string): Promise<Stored<ApiObject> | undefined> {
      const answer = await this.#store.txn(creation(key, object, lease))
      return answer.succeeded ? storedObject(storedText(object), answer.revision) : undefined
    }

    async guaranteedUpdate(key: string, update: Update, guess?: Stored<ApiObject>): Promise<Stored<ApiObject>> {
      const guessed = guess && (await this.#tryGuess(key, update, guess))
      if (guessed && 'done' in guessed) return guessed.done
      let current = guessed ? guessed.current : await this.get(key)
      for (let attempt = 1; attempt <= MAX_ATTEMPTS; attempt++) {
        const outcome = await update(current)
        const request = change(key, current, outcome)
        if (!request && current) return current
        if (!request) throw new Error(`nothing to update at ${key}`)
        const result = afterChange(current, outcome, await this.#store.txn(request))
        if ('done' in result) return result.done
        current = result.current
      }
      throw new Error(`no transaction on ${key} has succeeded in ${MAX_ATTEMPTS} attempts`)
    }

    async #tryGuess(key: string, update: Update, guess: Stored<ApiObject>) {
      const outcome = await update(guess).catch(() => undefined)
      const request = outcome && change(key, guess, outcome)
      return request && afterChange(guess, outcome, await this.#store.txn(request))
    }
  }
storage/watch-cache.ts: |
  import type { ApiObject, Stored } from '#kit/api/objects.ts'

  export interface CacheChange {
    readonly type: 'ADDED' | 'MODIFIED' | 'DELETED'
    readonly revision: number
    readonly key: string
    readonly object: Stored<ApiObject>
    readonly previous?: Stored<ApiObject>
  }

  export class WatchCache {
    #capacity: number
    #objects = new Map<string, Stored<ApiObject>>()
    #history: CacheChange[] = []
    #historyStart = 0
    #revision = 0

    constructor(capacity: number) {
      this.#capacity = capacity
    }

    get revision(): number {
      return this.#revision
    }

    get oldestPosition(): number {
      return this.#historyStart
    }

    get size(): number {
      return this.#objects.size
    }

    set capacity(changes: number) {
      this.#capacity = changes
    }

    get(key: string): Stored<ApiObject> | undefined {
      return this.#objects.get(key)
    }

    entries(): ReadonlyMap<string, Stored<ApiObject>> {
      return this.#objects
    }

    replace(objects: ReadonlyMap<string, Stored<ApiObject>>, revision: number): void {
      this.#objects = new Map(objects)
      this.#history = []
      this.#historyStart = revision
      this.#revision = revision
    }

    apply(changes: readonly CacheChange[], revision: number): void {
      for (const change of changes) {
        if (change.type === 'DELETED') this.#objects.delete(change.key)
        else this.#objects.set(change.key, change.object)
        this.#history.push(change)
      }
      this.#revision = Math.max(this.#revision, revision)
      const excess = this.#history.length - this.#capacity
      if (excess > 0) {
        this.#historyStart = this.#history[excess - 1]!.revision
        this.#history.splice(0, firstAfter(this.#history, this.#historyStart))
      }
    }

    changesAfter(revision: number): readonly CacheChange[] | 'expired' {
      if (revision < this.#historyStart) return 'expired'
      return this.#history.slice(firstAfter(this.#history, revision))
    }
  }

  export function firstAfter(history: readonly { readonly revision: number }[], revision: number): number {
    let low = 0
    let high = history.length
    while (low < high) {
      const middle = (low + high) >> 1
      if (history[middle]!.revision <= revision) low = middle + 1
      else high = middle
    }
    return low
  }

  export function selectChange(
    change: CacheChange,
    matched: boolean,
    matches: boolean,
  ): { readonly type: CacheChange['type']; readonly object: Stored<ApiObject> } | undefined {
    const { type, object, previous = object } = change
    if (type === 'DELETED') return matched ? { type, object } : undefined
    if (matches) return { type: matched ? 'MODIFIED' : 'ADDED', object }
    if (!matched) return undefined
    return { type: 'DELETED', object: { ...previous, metadata: { ...previous.metadata, resourceVersion: object.metadata.resourceVersion } } }
  }
deletion.ts: |
  import { NotImplemented } from '#kit/contracts/not-implemented.ts'
  import { conflict } from '#apiserver/given/errors.ts'
  import type { ApiObject, Stored } from '#kit/api/objects.ts'
  import type { DeleteOptions } from '#kit/contracts/api-client.ts'
  import type { DeletionRules, KindRow, ServedKind } from '#kit/contracts/kinds.ts'

  export interface DeletionTraits {
    readonly gracefulDeletion?: boolean | undefined
    readonly defaultPropagation?: DeletionRules['defaultPropagation'] | undefined
    readonly otherFinalizers?: readonly string[] | undefined
  }

  export type DeletionDecision =
    | { readonly action: 'remove' }
    | { readonly action: 'mark'; readonly object: ApiObject }
    | { readonly action: 'wait' }

  export function gracePeriodSeconds(object: ApiObject, options: DeleteOptions, traits: DeletionTraits): number {
    if (!traits.gracefulDeletion) return 0
    const pod = object as any
    if (!pod.spec?.nodeName || ['Succeeded', 'Failed'].includes(pod.status?.phase)) return 0
    const seconds = options.gracePeriodSeconds ?? pod.spec.terminationGracePeriodSeconds ?? 30
    return seconds < 0 ? 1 : seconds
  }

  export function finalizersFor(
    policy: DeleteOptions['propagationPolicy'],
    finalizers: readonly string[],
    traits: DeletionTraits,
  ): string[] {
    const special = ['foregroundDeletion', 'orphan']
    if (traits.defaultPropagation === 'Unsupported') return [...finalizers]
    if (!policy && finalizers.some((f) => special.includes(f))) return [...finalizers]
    const chosen = policy ?? traits.defaultPropagation ?? 'Background'
    const wanted = chosen === 'Foreground' ? 'foregroundDeletion' : chosen === 'Orphan' ? 'orphan' : undefined
    const result = finalizers.filter((f) => f === wanted || !special.includes(f))
    if (wanted && !result.includes(wanted)) result.push(wanted)
    return result
  }

  export function decideDeletion(
    object: Stored<ApiObject>,
    options: DeleteOptions,
    traits: DeletionTraits,
    nowMs: number,
  ): DeletionDecision {
    const meta = object.metadata
    const before = meta.finalizers ?? []
    const finalizers = finalizersFor(options.propagationPolicy, before, traits)
    const held = finalizers.length + (traits.otherFinalizers?.length ?? 0) > 0
    const mark = (changes: object): DeletionDecision => ({
      action: 'mark',
      object: { ...object, metadata: { ...meta, finalizers: finalizers.length ? finalizers : undefined, ...changes } },
    })
    if (!meta.deletionTimestamp) {
      const grace = gracePeriodSeconds(object, options, traits)
      if (!held && grace === 0) return { action: 'remove' }
      return mark({
        deletionTimestamp: toRfc3339(nowMs + grace * 1000),
        deletionGracePeriodSeconds: traits.otherFinalizers ? undefined : grace,
        generation: meta.generation === undefined ? undefined : meta.generation + 1,
      })
    }
    const old = meta.deletionGracePeriodSeconds ?? 0
    if (old > 0) {
      const asked = options.gracePeriodSeconds
      if (asked === undefined || asked >= old) return { action: 'wait' }
      if (asked === 0 && !held) return { action: 'remove' }
      const at = Date.parse(meta.deletionTimestamp) - (old - asked) * 1000
      if (at < nowMs) return mark({ deletionTimestamp: toRfc3339(nowMs), deletionGracePeriodSeconds: Math.min(asked, 1) })
      return mark({ deletionTimestamp: toRfc3339(at), deletionGracePeriodSeconds: asked })
    }
    if (!held) return { action: 'remove' }
    return finalizers.join() === before.join() ? { action: 'wait' } : mark({})
  }

  export function isReadyToBeRemoved(object: ApiObject, otherFinalizers: readonly string[]): boolean {
    const meta = object.metadata
    return !!meta?.deletionTimestamp && !meta.finalizers?.length && otherFinalizers.length === 0 && !meta.deletionGracePeriodSeconds
  }

  export function deletionTraits(row: KindRow, object: ApiObject): DeletionTraits {
    const { gracefulDeletion, defaultPropagation } = row
    return { gracefulDeletion, defaultPropagation, otherFinalizers: row.otherFinalizers?.(object) }
  }

  export function checkPreconditions(
    { uid, resourceVersion }: { readonly uid?: string; readonly resourceVersion?: string },
    { metadata }: Stored<ApiObject>,
    { resource: { group, kind } }: Pick<ServedKind, 'resource'>,
  ): void {
    const check = (what: string, wanted: string | undefined, found: string, perhaps: string) => {
      if (wanted === undefined || wanted === found) return
      const why = `the ${what} in the precondition (${wanted}) does not match the ${what} in record (${found})`
      throw conflict({ group, plural: kind }, metadata.name, `${why}. The object might have been ${perhaps}`)
    }
    check('UID', uid, metadata.uid, 'deleted and then recreated')
    check('ResourceVersion', resourceVersion, metadata.resourceVersion, 'modified')
  }

  export function toRfc3339(ms: number): string {
    return `${new Date(ms).toISOString().slice(0, 19)}Z`
  }
counting/disruptions.ts: |
  import { budgetIsBusy, budgetIsUsedUp, forbidden } from '#apiserver/given/errors.ts'
  import { withDisruptionCondition } from '#kit/counting/disruption-condition.ts'
  import type { Pod, PodDisruptionBudget, Stored } from '#kit/api/objects.ts'
  import { matchesLabelSelector } from '#kit/api/selectors.ts'

  const BUDGET = { group: 'policy', plural: 'poddisruptionbudget' }
  const MAX_UNSEEN = 2000

  export function budgetsOf(
    pod: Stored<Pod>,
    budgets: Iterable<Stored<PodDisruptionBudget>>,
  ): Stored<PodDisruptionBudget>[] {
    const isNear = ({ metadata }: Stored<PodDisruptionBudget>) => metadata.namespace === pod.metadata.namespace
    return [...budgets].filter((one) => isNear(one) && matchesLabelSelector(one.spec?.selector, pod.metadata.labels))
  }

  export function servesNobody({ metadata, status }: Stored<Pod>): boolean {
    return ['Pending', 'Succeeded', 'Failed'].includes(status?.phase ?? '') || metadata.deletionTimestamp !== undefined
  }

  export function mayGoUnhealthy({ status }: Stored<Pod>, budget: Stored<PodDisruptionBudget>): boolean {
    if (status?.conditions?.some((one) => one.type === 'Ready' && one.status === 'True')) return false
    if (budget.spec?.unhealthyPodEvictionPolicy === 'AlwaysAllow') return true
    const { desiredHealthy = 0, currentHealthy = 0 } = budget.status ?? {}
    return desiredHealthy > 0 && currentHealthy >= desiredHealthy
  }

  export function takeDisruption(
    budget: Stored<PodDisruptionBudget>,
    podName: string,
    now: string,
  ): Stored<PodDisruptionBudget> {
    const { metadata, status } = budget
    if (!status || (status.observedGeneration ?? 0) < (metadata.generation ?? 0)) throw budgetIsBusy(metadata.name)
    if (status.disruptionsAllowed < 0) throw forbidden(BUDGET, metadata.name, 'pdb disruptions allowed is negative')
    if (Object.keys(status.disruptedPods ?? {}).length > MAX_UNSEEN) {
      throw forbidden(BUDGET, metadata.name, 'DisruptedPods map too big - too many evictions not confirmed by PDB controller')
    }
    if (status.disruptionsAllowed === 0) throw budgetIsUsedUp(metadata.name, status)
    const taken = { ...status, disruptionsAllowed: status.disruptionsAllowed - 1, disruptedPods: { ...status.disruptedPods, [podName]: now } }
    return { ...budget, status: withDisruptionCondition(taken, now) }
  }
counting/quotas.ts: |
  import { addAmounts, namesAbove, onlyNamed, printAmounts, subtractAmounts, withoutNegatives, withoutZeros } from '#kit/counting/amounts.ts'
  import type { ResourceQuota, Stored } from '#kit/api/objects.ts'
  import type { Amounts } from '#kit/counting/amounts.ts'

  export type ChargeOutcome =
    | { readonly fits: true; readonly quota: Stored<ResourceQuota> }
    | { readonly fits: false; readonly why: string }

  export interface QuotaStore {
    read(name: string): Promise<Stored<ResourceQuota>>
    update(name: string, decide: (current: Stored<ResourceQuota>) => Stored<ResourceQuota>): Promise<void>
  }

  export function addedBy(usage: Amounts, before: Amounts = {}): Amounts {
    return withoutZeros(withoutNegatives(subtractAmounts(usage, before)))
  }

  export function chargeQuota(quota: Stored<ResourceQuota>, added: Amounts): ChargeOutcome {
    const { hard = {}, used = {} } = quota.status ?? {}
    const requested = onlyNamed(added, Object.keys(hard))
    const total = addAmounts(used, requested)
    const above = namesAbove(onlyNamed(total, Object.keys(requested)), hard)
    if (above.length === 0) return { fits: true, quota: { ...quota, status: { ...quota.status, used: total } } }
    const shown = (amounts: Amounts) => printAmounts(onlyNamed(amounts, above))
    return { fits: false, why: `exceeded quota: ${quota.metadata.name}, requested: ${shown(requested)}, used: ${shown(used)}, limited: ${shown(hard)}` }
  }

  export async function chargeAll(
    names: readonly string[],
    added: Amounts,
    store: QuotaStore,
  ): Promise<string | undefined> {
    for (const name of names) {
      const outcome = chargeQuota(await store.read(name), added)
      if (!outcome.fits) return outcome.why
    }
    for (const name of names) {
      let why: string | undefined
      await store.update(name, (current) => {
        const outcome = chargeQuota(current, added)
        why = outcome.fits ? undefined : outcome.why
        return outcome.fits ? outcome.quota : current
      })
      if (why) return why
    }
    return undefined
  }
