/** `kubectl explain`: the fields of a kind, or of a part of one. */
import type { CustomResourceDefinition } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import type { Field, Schema } from '#kit/api/schemas/schema.ts'
import { schemaTexts } from '#kit/api/schemas/schema-texts.ts'
import { alignTabs } from '../columns.ts'
import { fail, type Io } from '../program.ts'
import { COMMON_SENTENCES, FIELD_SENTENCES, KIND_SENTENCES } from './field-sentences.ts'
import { command } from './kubectl.ts'
import { findResource, isCustom } from './types.ts'

/** A kind, or one of its fields. */
interface Part {
  readonly type: string
  readonly description: string
  /** Our own short description. It takes the place of the other, and also stands in the list of fields. */
  readonly sentence?: string | undefined
  readonly isRequired?: boolean | undefined
  fields(): [name: string, part: Part][]
}

interface CustomSchema {
  readonly type?: string
  readonly description?: string
  readonly properties?: Readonly<Record<string, CustomSchema>>
  readonly items?: CustomSchema
  readonly required?: readonly string[]
}

const NO_DESCRIPTION = 'None here. For built-in kinds, see https://kubernetes.io/docs/reference/kubernetes-api/'

export const explain = command({
  usage: 'TYPE[.FIELD…]',
  async run({ args, io }) {
    const [type = '', ...path] = (args.words[0] ?? fail('name a type, such as pods or pod.spec')).split('.')
    const resource = findResource(io.cluster, type)
    let part = isCustom(resource) ? customKind(io, resource) : builtInKind(resource)
    for (const name of path) {
      part = new Map(part.fields()).get(name) ?? fail(`field "${name}" does not exist`)
    }
    if (resource.group) io.out(`GROUP:      ${resource.group}\n`)
    io.out(`KIND:       ${resource.kind}\nVERSION:    ${resource.version}\n\n`)
    if (path.length > 0) io.out(`FIELD: ${path.at(-1)} <${part.type}>\n\n`)
    io.out(`DESCRIPTION:\n${(part.sentence || part.description || NO_DESCRIPTION).replace(/^/gm, '    ')}\n`)
    const rows = part.fields().map(([name, { type, isRequired }]) => {
      return `  ${name}\t<${type}>${isRequired ? ' -required-' : ''}\n`
    })
    if (rows.length === 0) return
    const aligned = alignTabs(rows.join(''), 2).split('\n')
    const described = part
      .fields()
      .map(([, { sentence }], at) => `${aligned[at]}\n${sentence ? `    ${sentence}\n` : ''}`)
    io.out(`\nFIELDS:\n${described.join('')}`)
  },
})

function builtInKind({ group, version, kind }: Resource): Part {
  const name = Object.keys(schemaTexts).find((each) => {
    const found = each.endsWith(`.${version}.${kind}`) ? schemaOf(each)?.groupVersionKind : undefined
    return found?.group === group
  })
  if (!name) fail(`this terminal has no schema of ${kind}`)
  return builtInPart({ type: name, description: schemaOf(name)!.description }, KIND_SENTENCES[kind])
}

function builtInPart({ type, description, required }: Field, sentence: string | undefined): Part {
  const [, containers = '', name = ''] = /^((?:\[\]|map )*)(.*)$/.exec(type)!
  const shortName = name.split('.').at(-1)!
  const fields = () => {
    const schema = schemaOf(name)
    const sentences = { ...(schema?.groupVersionKind && COMMON_SENTENCES), ...FIELD_SENTENCES[shortName] }
    return Object.entries(schema?.fields ?? {}).map(([key, field]): [string, Part] => [
      key,
      builtInPart(field, sentences[key]),
    ])
  }
  return {
    type: containers.replaceAll('map ', 'map[string]') + shortName,
    description,
    sentence,
    isRequired: required,
    fields,
  }
}

function schemaOf(name: string): Schema | undefined {
  return Object.hasOwn(schemaTexts, name) ? JSON.parse(schemaTexts[name]!) : undefined
}

function customKind({ cluster }: Io, { plural, group, version }: Resource): Part {
  const definition = cluster.get<CustomResourceDefinition>(resources.customResourceDefinitions, `${plural}.${group}`)
  const served = definition?.spec.versions.find(({ name }) => name === version)
  return customPart((served?.schema?.openAPIV3Schema ?? {}) as CustomSchema)
}

function customPart(schema: CustomSchema, isRequired = false): Part {
  const { properties = {}, required = [], type = 'object' } = schema.items ?? schema
  return {
    type: (schema.items ? '[]' : '') + (type === 'object' ? 'Object' : type),
    description: schema.description ?? '',
    isRequired,
    fields: () => Object.entries(properties).map(([key, field]) => [key, customPart(field, required.includes(key))]),
  }
}
