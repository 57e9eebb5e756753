/**
 * PodSecurity: the labels of a namespace say which pods it accepts. `enforce` refuses pods. `warn` warns, also about the
 * pod templates of workloads, so their authors learn it before a controller fails. `audit` does the same in the audit log.
 *
 * Source: k8s.io/pod-security-admission `admission/admission.go`.
 */

import { isDeepStrictEqual } from 'node:util'
import { allContainers } from '#apiserver/kinds/pod-defaults.ts'
import type { ApiObject, Pod, PodTemplateSpec } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { Labels } from '#kit/api/selectors.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { forbidden, invalid } from '../../errors.ts'
import { invalidValue } from '../../validation/field-errors.ts'
import { podTemplateIn } from '../../validation/pod-warnings.ts'
import type { AdmissionPlugin, AdmissionReview, ClusterView } from '../plugin.ts'
import { baselineChecks, type CheckedPod, type Finding, type PodSecurityCheck } from './baseline.ts'
import { restrictedChecks } from './restricted.ts'

export const podSecurity: AdmissionPlugin = {
  name: 'PodSecurity',
  admit(review, cluster) {
    const { operation, row, draft } = review
    if (!draft || (operation !== 'CREATE' && operation !== 'UPDATE')) return
    if (row.resource.group === '' && row.resource.plural === 'namespaces') return checkNamespace(review, draft, cluster)
    if (row.resource.group === '' && row.resource.plural === 'pods') return checkPod(review, draft as Pod, cluster)
    return checkTemplate(review, draft, cluster)
  },
}

/** These change nothing that the standards are about. */
const OTHER_SUBRESOURCES = ['exec', 'attach', 'binding', 'eviction', 'log', 'portforward', 'proxy', 'status']

async function checkPod(review: AdmissionReview, pod: Pod, cluster: ClusterView): Promise<void> {
  if (OTHER_SUBRESOURCES.includes(review.subresource)) return
  if (review.old && isDeepStrictEqual(imagesOf(pod), imagesOf(review.old as Pod))) return
  const labels = await labelsFor(review, cluster)
  const checked = checkedPod(pod)
  const enforced = standardFor('enforce', labels)
  review.annotate?.(`${ANNOTATIONS}enforce-policy`, formatStandard(enforced))
  auditViolations(checked, labels, review)
  const why = violation(checked, enforced)
  if (why) throw forbidden(review.row.resource, review.name, `violates ${why}`)
  warnAbout(checked, standardFor('warn', labels), review)
}

/** Of a running pod, only the images can change, and containers for debugging can be added. */
function imagesOf({ spec }: Pod) {
  return allContainers(spec ?? { containers: [] }).map(({ name, image }) => ({ name, image }))
}

async function checkTemplate(review: AdmissionReview, draft: ApiObject, cluster: ClusterView): Promise<void> {
  const template = review.subresource === '' ? podTemplateIn(draft)?.template : undefined
  if (!template?.spec) return
  const labels = await labelsFor(review, cluster)
  const checked = checkedPod(template)
  auditViolations(checked, labels, review)
  warnAbout(checked, standardFor('warn', labels), review)
}

const ANNOTATIONS = 'pod-security.kubernetes.io/'

function auditViolations(pod: CheckedPod, labels: Record<string, string>, { annotate }: AdmissionReview): void {
  const why = annotate && violation(pod, standardFor('audit', labels))
  if (why) annotate(`${ANNOTATIONS}audit-violations`, `would violate ${why}`)
}

function checkedPod({ metadata = {}, spec = { containers: [] } }: Pod | PodTemplateSpec): CheckedPod {
  return { metadata, spec }
}

async function labelsFor({ namespace }: AdmissionReview, cluster: ClusterView) {
  return (await cluster.namespace(namespace))?.metadata.labels ?? {}
}

function warnAbout(pod: CheckedPod, standard: Standard, { warn }: AdmissionReview): void {
  const why = violation(pod, standard)
  if (why) warn?.(`would violate ${why}`)
}

/** 'PodSecurity "baseline:latest": privileged (container "web" must not …), hostPort (…)' */
function violation(pod: CheckedPod, standard: Standard): string | undefined {
  const findings = findingsIn(pod, standard).map(({ reason, detail }) => `${reason} (${detail})`)
  return findings.length > 0 ? `PodSecurity "${formatStandard(standard)}": ${findings.join(', ')}` : undefined
}

function formatStandard({ level, version }: Standard): string {
  return `${level}:${version}`
}

/** New labels must be readable. If a stricter level is enforced from now on, the user learns which pods violate it already. */
function checkNamespace(
  { row, name, old, subresource, warn }: AdmissionReview,
  draft: ApiObject,
  cluster: ClusterView,
) {
  const labels = draft.metadata?.labels ?? {}
  const before = old?.metadata.labels ?? {}
  const errors = labelErrors(labels)
  if (errors.length > 0 && !isDeepStrictEqual(errors, labelErrors(before))) {
    throw invalid(row.resource, name, errors)
  }
  const standard = standardFor('enforce', labels)
  const previous = standardFor('enforce', before)
  const isRelaxed = standard.version === previous.version && compareLevels(standard.level, previous.level) <= 0
  if (!old || subresource || standard.level === 'privileged' || isRelaxed) return
  for (const warning of warningsAbout(name, standard, cluster)) warn?.(warning)
}

function warningsAbout(namespace: string, standard: Standard, cluster: ClusterView): readonly string[] {
  const podsByReason = new Map<string, string[]>()
  for (const pod of cluster.all(resources.pods)) {
    if (pod.metadata.namespace !== namespace) continue
    const reason = findingsIn(checkedPod(pod as Pod), standard)
      .map((finding) => finding.reason)
      .join(', ')
    if (reason) podsByReason.set(reason, [...(podsByReason.get(reason) ?? []), pod.metadata.name])
  }
  if (podsByReason.size === 0) return []
  const lines = [...podsByReason].map(([reason, [first, ...more]]) => {
    const others = more.length === 0 ? '' : ` (and ${more.length} other pod${more.length === 1 ? '' : 's'})`
    return `${first}${others}: ${reason}`
  })
  const title = `existing pods in namespace "${namespace}" violate the new PodSecurity enforce level "${formatStandard(standard)}"`
  return [title, ...lines.sort()]
}

export type Level = 'privileged' | 'baseline' | 'restricted'
export type Mode = 'enforce' | 'audit' | 'warn'

/** A level in the form of one version of Kubernetes. */
export interface Standard {
  readonly level: Level
  /** "latest" or "v1.37" */
  readonly version: string
}

const LEVELS: readonly Level[] = ['privileged', 'baseline', 'restricted']

const CHECKS: Readonly<Record<Level, readonly PodSecurityCheck[]>> = {
  privileged: [],
  baseline: baselineChecks,
  restricted: restrictedChecks,
}

export function findingsIn(pod: CheckedPod, { level, version }: Standard): readonly Finding[] {
  const minor = version === 'latest' ? Number.POSITIVE_INFINITY : Number(version.slice('v1.'.length))
  return CHECKS[level].flatMap((check) => check(pod, minor) ?? [])
}

const PREFIX = 'pod-security.kubernetes.io/'

/** Without a label, everything is allowed. A level that cannot be read counts as the strictest one, but only for `enforce`. */
function standardFor(mode: Mode, labels: Labels): Standard {
  const level = labels[`${PREFIX}${mode}`]
  const version = labels[`${PREFIX}${mode}-version`] ?? 'latest'
  const known = LEVELS.find((one) => one === (level ?? 'privileged'))
  return {
    level: known ?? (mode === 'enforce' ? 'restricted' : 'privileged'),
    version: isVersion(version) ? version : 'latest',
  }
}

function isVersion(text: string): boolean {
  return /^(latest|v1\.(\d|[1-9]\d+))$/.test(text)
}

function labelErrors(labels: Labels): FieldError[] {
  return (['enforce', 'audit', 'warn'] as const).flatMap((mode) => {
    const levelLabel = `${PREFIX}${mode}`
    const versionLabel = `${PREFIX}${mode}-version`
    const { [levelLabel]: level, [versionLabel]: version } = labels
    const wrong = (label: string, value: string, why: string) =>
      invalidValue(`metadata.labels[${label}]`, JSON.stringify(value), why)
    return [
      ...(level === undefined || LEVELS.some((one) => one === level)
        ? []
        : [wrong(levelLabel, level, `must be one of ${LEVELS.join(', ')}`)]),
      ...(version === undefined || isVersion(version)
        ? []
        : [wrong(versionLabel, version, 'must be "latest" or "v1.x"')]),
    ]
  })
}

/** Below 0 if `a` forbids less. */
function compareLevels(a: Level, b: Level): number {
  return LEVELS.indexOf(a) - LEVELS.indexOf(b)
}
