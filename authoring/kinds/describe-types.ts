/**
 * Turns upstream's Go types into the lines of `go-types.ts`. `kit/core/api/schemas/go-structs.ts` explains their words.
 *
 * It describes each struct of the served packages, and follows their fields into other packages. A type or a tag that it
 * does not understand is an error.
 */
import { readGroup, readPackage, type SourceField, type SourceType } from './go-source.ts'

const GROUPS = [
  'admissionregistration',
  'apps',
  'authentication',
  'authorization',
  'autoscaling',
  'batch',
  'certificates',
  'coordination',
  'core',
  'discovery',
  'events',
  'flowcontrol',
  'networking',
  'node',
  'policy',
  'rbac',
  'resource',
  'scheduling',
  'storage',
  'storagemigration',
]

const META = 'k8s.io/apimachinery/pkg/apis/meta/v1'

const SERVED_PACKAGES = [
  ...GROUPS.map((group) => `k8s.io/api/${group}/v1`),
  'k8s.io/api/autoscaling/v2',
  'k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1',
  'k8s.io/kube-aggregator/pkg/apis/apiregistration/v1',
  'k8s.io/metrics/pkg/apis/metrics/v1beta1',
  META,
]

/** Types that write their own JSON, so their Go fields say nothing. */
const OWN_FORMS: Readonly<Record<string, string>> = {
  'meta/v1.Time': 'time',
  'meta/v1.MicroTime': 'microtime',
  'meta/v1.Duration': 'duration',
  'meta/v1.FieldsV1': 'raw',
  'pkg/runtime.RawExtension': 'raw',
  'apiextensions/v1.JSON': 'raw',
  'api/resource.Quantity': 'quantity',
  'util/intstr.IntOrString': 'int-or-string',
  'pkg/types.UID': 'types.UID',
  'pkg/types.NodeName': 'types.NodeName',
}

/** Enums whose constants the source computes from others. */
const COMPUTED_WORDS: Readonly<Record<string, readonly string[]>> = {
  'discovery/v1.AddressType': ['IPv4', 'IPv6'],
}

export interface Description {
  /** By the short name of a package: "apps/v1". */
  readonly packages: Map<string, { readonly group: string; readonly schemas: string }>
  readonly structs: Map<string, string>
  readonly enums: Map<string, string[]>
}

export function describeTypes(repository: string): Description {
  const description: Description = { packages: new Map(), structs: new Map(), enums: new Map() }
  const sources = new Map<string, Map<string, SourceType>>()

  function sourceOf(importPath: string): Map<string, SourceType> {
    return sources.getOrInsertComputed(importPath, () => {
      const [, ...folders] = importPath.split('/')
      const schemas = `io.k8s.${folders.join('.')}`
      description.packages.set(shortNameOf(importPath), { group: readGroup(repository, importPath), schemas })
      return readPackage(repository, importPath)
    })
  }

  /** Describes a named type, and returns what a field of that type says. */
  function describe(importPath: string, name: string): string {
    const fullName = `${shortNameOf(importPath)}.${name}`
    if (Object.hasOwn(OWN_FORMS, fullName)) return OWN_FORMS[fullName]!
    if (description.structs.has(fullName)) return fullName
    const type = sourceOf(importPath).get(name)
    if (!type) throw new Error(`${importPath} has no type ${name} in its types.go. Does it belong in OWN_FORMS?`)
    if (type.fields) {
      // Some structs contain themselves, so the name is entered before its fields are followed.
      description.structs.set(fullName, '')
      description.structs.set(fullName, lineOf(importPath, type, fullName))
      return fullName
    }
    // A named list of strings, such as ExtraValue, is a message of its own with the list as its only field.
    if (type.underlying === '[]string') return 'string-list'
    if (type.underlying !== 'string') return typeOf(type.underlying!, importPath, type)
    if (marks(type.comment, 'enum').length > 0) {
      const words = new Set([...(COMPUTED_WORDS[fullName] ?? []), ...type.words])
      if (words.size === 0) throw new Error(`${fullName} is an enum without words. Does it belong in COMPUTED_WORDS?`)
      description.enums.set(fullName, [...words].sort())
    }
    return fullName
  }

  function typeOf(written: string, home: string, owner: SourceType): string {
    if (written === '[]byte') return 'bytes'
    if (/^(string|bool|int32|int64|float64)$/.test(written)) return written
    const [, list, map, item] = /^(?:(\[\])|(map\[[\w.]+\])|\*)(.+)$/.exec(written) ?? []
    if (item) return `${list ?? ''}${map ? 'map ' : ''}${typeOf(item, home, owner)}`
    const [name = '', qualifier] = written.split('.').reverse()
    const importPath = qualifier ? owner.imports.get(qualifier) : home
    if (!importPath) throw new Error(`${home} uses ${written}, but has no such import`)
    return describe(importPath, name)
  }

  function lineOf(home: string, struct: SourceType, structName: string): string {
    const isTypeMeta = ({ type }: SourceField) => /^(metav1\.)?TypeMeta$/.test(type)
    const ofStruct = [
      struct.fields!.some(isTypeMeta) && 'kind',
      marks(struct.comment, 'structType').includes('atomic') && 'whole',
    ].filter(Boolean)
    const fields = struct.fields!.filter((field) => !isTypeMeta(field) && field.tags !== 'json:"-"')
    return [
      ...(ofStruct.length > 0 ? [`* ${ofStruct.join(' ')}`] : []),
      ...fields.map((field) => fieldOf(field, typeOf(field.type, home, struct), structName)),
    ].join('; ')
  }

  function fieldOf({ comment, name, type: written, tags }: SourceField, type: string, structName: string): string {
    const [, number, protobufName] = /protobuf:"\w+,(\d+)(?:,\w+)?(?:,name=(\w+))?/.exec(tags) ?? []
    const [json = protobufName, ...options] = /json:"([^"]*)"/.exec(tags)?.[1]?.split(',') ?? []
    const isEmbedded = name === undefined && !json
    const unknownOption = options.find((option) => !['omitempty', 'omitzero', 'inline'].includes(option))
    if (!number || (!json && !isEmbedded) || unknownOption) {
      throw new Error(`The field ${name ?? written} of ${structName} has tags of an unknown form: ${tags}`)
    }
    const isPointer = written.startsWith('*')
    const isOmitted = options.includes('omitempty') || options.includes('omitzero')
    // A struct is never empty.
    const canBeEmpty = !description.structs.has(type) && !/^(time|microtime|raw)$/.test(type)
    const keepsEmpty = !isPointer && (type === 'quantity' || (canBeEmpty && !isOmitted))
    const isOptional = marks(comment, 'optional').length > 0 || options.includes('omitempty')
    const isRequired = !isEmbedded && (marks(comment, 'required').length > 0 || !isOptional)
    const [, strategy] = /patchStrategy:"([^"]*)"/.exec(tags) ?? []
    const [, mergeKey] = /patchMergeKey:"([^"]*)"/.exec(tags) ?? []
    const words = [
      isEmbedded ? '...' : json,
      number,
      `${isPointer ? '*' : ''}${type}${keepsEmpty ? '!' : ''}`,
      isRequired && 'required',
      ownershipOf(comment, type),
      strategy && `patch:${[strategy, mergeKey].filter(Boolean).join(':')}`,
    ]
    return words.filter(Boolean).join(' ')
  }

  /** How server-side apply divides the value. */
  function ownershipOf(comment: string, type: string): string {
    const keys = marks(comment, 'listMapKey').map((key) => {
      const [fallback] = marks(keyField(type, key)?.comment ?? '', 'default')
      return fallback ? `${key}=${fallback}` : key
    })
    if (keys.length > 0) return `by:${keys.join(',')}`
    if (marks(comment, 'listType').includes('set')) return 'set'
    const [shape] = [...marks(comment, 'mapType'), ...marks(comment, 'structType')]
    return shape === 'atomic' ? 'whole' : shape === 'granular' ? 'parts' : ''
  }

  function keyField(listType: string, key: string): SourceField | undefined {
    const [shortName, name = ''] = listType.slice('[]'.length).split('.')
    const [, types] = sources.entries().find(([importPath]) => shortNameOf(importPath) === shortName) ?? []
    return types?.get(name)?.fields?.find(({ tags }) => new RegExp(`json:"${key}[,"]`).test(tags))
  }

  for (const importPath of SERVED_PACKAGES) {
    for (const [name, type] of sourceOf(importPath)) {
      // Tables exist only as JSON, and no object contains one.
      if (type.fields && !marks(type.comment, 'protobuf').includes('false')) describe(importPath, name)
    }
  }
  return description
}

/** "core/v1" for "k8s.io/api/core/v1". */
function shortNameOf(importPath: string): string {
  return importPath.split('/').slice(-2).join('/')
}

/** The values of the comment's lines `+name=value`, without quotation marks. A line `+name` gives an empty one. */
function marks(comment: string, name: string): string[] {
  return [...comment.matchAll(new RegExp(`^// ?\\+${name}(?:="?([^"\\n]*)"?)? *$`, 'gm'))].map(
    ([, value = '']) => value,
  )
}
