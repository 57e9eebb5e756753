/**
 * Validation of names: each function returns upstream's message, or undefined if the name is valid.
 *
 * Source: apimachinery `pkg/util/validation/validation.go`.
 */
import type { NameFormat } from '#kit/contracts/kinds.ts'
import { memoize } from '#kit/memoize.ts'

const LABEL = '[a-z0-9]([-a-z0-9]*[a-z0-9])?'
const SUBDOMAIN = `${LABEL}(\\.${LABEL})*`
const UNDERSCORE_LABEL = '_?[a-z0-9]([-_a-z0-9]*[a-z0-9])?'
const UNDERSCORE_SUBDOMAIN = `${UNDERSCORE_LABEL}(\\.${UNDERSCORE_LABEL})*`
const LABEL_1035 = '[a-z]([-a-z0-9]*[a-z0-9])?'
const QUALIFIED = '([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]'
const LABEL_VALUE = `(${QUALIFIED})?`

export function nameProblem(name: string, format: NameFormat = 'dns-subdomain'): string | undefined {
  if (format === 'dns-label') return dnsLabelProblem(name)
  if (format === 'path-segment') return pathSegmentProblem(name)
  return format === 'dns-1035-label' ? dns1035LabelProblem(name) : subdomainProblem(name)
}

/** Most names: "web", "web.example.com", at most 253 characters. */
export function subdomainProblem(name: string): string | undefined {
  if (name.length > 253) return 'must be no more than 253 characters'
  return matchesWhole(SUBDOMAIN, name)
    ? undefined
    : `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${SUBDOMAIN}')`
}

/** Search domains of a pod, which may also have underscores. */
export function underscoreSubdomainProblem(name: string): string | undefined {
  if (name.length > 253) return 'must be no more than 253 characters'
  return matchesWhole(UNDERSCORE_SUBDOMAIN, name)
    ? undefined
    : `a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '_', '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '${UNDERSCORE_SUBDOMAIN}')`
}

/** Namespaces, Services, containers, port names: one label of a DNS name, at most 63 characters. */
export function dnsLabelProblem(name: string): string | undefined {
  if (name.length > 63) return 'must be no more than 63 characters'
  return matchesWhole(LABEL, name)
    ? undefined
    : `a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and must start and end with an alphanumeric character (e.g. 'my-name',  or '123-abc', regex used for validation is '${LABEL}')`
}

/** Names of custom kinds: as a DNS label, but it must begin with a letter. */
export function dns1035LabelProblem(name: string): string | undefined {
  if (name.length > 63) return 'must be no more than 63 characters'
  return matchesWhole(LABEL_1035, name)
    ? undefined
    : `a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character (e.g. 'my-name',  or 'abc-123', regex used for validation is '${LABEL_1035}')`
}

/** Roles and their bindings: "system:kube-scheduler". Source: apimachinery `pkg/api/validation/path/name.go`. */
export function pathSegmentProblem(name: string): string | undefined {
  if (name === '.' || name === '..') return `may not be '${name}'`
  const found = ['/', '%'].filter((character) => name.includes(character))
  return found.length > 0 ? found.map((character) => `may not contain '${character}'`).join(', ') : undefined
}

/** Keys of labels and annotations: "app", "example.com/app". */
export function qualifiedNameProblem(key: string): string | undefined {
  const parts = key.split('/')
  const name = parts.at(-1) ?? ''
  if (parts.length > 2) {
    return `a qualified name must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '${QUALIFIED}') with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')`
  }
  if (parts.length === 2) {
    const problem = parts[0] ? subdomainProblem(parts[0]) : 'must be non-empty'
    if (problem) return `prefix part ${problem}`
  }
  if (name === '') return 'name part must be non-empty'
  if (name.length > 63) return 'name part must be no more than 63 characters'
  return matchesWhole(QUALIFIED, name)
    ? undefined
    : `name part must consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyName',  or 'my.name',  or '123-abc', regex used for validation is '${QUALIFIED}')`
}

export function labelValueProblem(value: string): string | undefined {
  if (value.length > 63) return 'must be no more than 63 characters'
  return matchesWhole(LABEL_VALUE, value)
    ? undefined
    : `a valid label must be an empty string or consist of alphanumeric characters, '-', '_' or '.', and must start and end with an alphanumeric character (e.g. 'MyValue',  or 'my_value',  or '12345', regex used for validation is '${LABEL_VALUE}')`
}

const wholePattern = memoize((pattern) => new RegExp(`^${pattern}$`))

function matchesWhole(pattern: string, text: string): boolean {
  return wholePattern(pattern).test(text)
}

/** Keys of ConfigMaps and Secrets become names of files. */
export function configKeyProblem(text: string): string | undefined {
  if (/^[-._a-zA-Z0-9]+$/.test(text)) return undefined
  return "a valid config key must consist of alphanumeric characters, '-', '_' or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used for validation is '[-._a-zA-Z0-9]+')"
}
