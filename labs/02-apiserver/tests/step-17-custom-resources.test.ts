/** Step 2.17 ★: custom resources, whose defaults and fields come from a schema. */
import { describe, expect } from 'vitest'
import * as schemaModule from '#apiserver/custom-resources/defaults-and-pruning.ts'
import type { Schema } from '#apiserver/given/extensions/custom-resources/schema.ts'
import { inAnyOrder } from '#testing/by-meaning.ts'
import { deepFreeze, withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRows } from './fixtures.ts'

const { withDefaults } = withFrozenInputs(schemaModule)
const { pruned } = schemaModule

const DEFAULTING = 'apiextensions-apiserver pkg/apiserver/schema/defaulting/algorithm.go (Default)'
const PRUNING = 'apiextensions-apiserver pkg/apiserver/schema/pruning/algorithm.go (PruneWithOptions)'

const port: Schema = {
  type: 'object',
  properties: { number: { type: 'integer' }, protocol: { type: 'string', default: 'TCP' } },
}
const backup: Schema = {
  type: 'object',
  properties: {
    schedule: { type: 'string' },
    keep: { type: 'integer', default: 7 },
    comment: { type: 'string', nullable: true, default: 'none' },
    ports: { type: 'array', items: port },
    targets: { type: 'object', additionalProperties: port },
    retry: { type: 'object', default: {}, properties: { limit: { type: 'integer', default: 3 } } },
  },
}

describe('Fill in the defaults of a schema', () => {
  labTest(
    'fills in missing fields, and keeps those that are set',
    {
      scenario: 'A schema has the defaults keep=7 and comment="none". A user sets some fields.',
      rule: 'Only a missing field gets its default. A 0 or an empty text is a value, too.',
      source: DEFAULTING,
    },
    () => {
      const schema: Schema = { type: 'object', properties: { keep: { default: 7 }, comment: { default: 'none' } } }
      const fill = (value: object) => withDefaults(value, schema)
      expectRows(fill, [
        [{ keep: 0 }, { keep: 0, comment: 'none' }],
        [
          { keep: false, comment: '' },
          { keep: false, comment: '' },
        ],
      ])
      noteRule('A field without a schema stays as it is, with all that is in it.')
      const other = { list: [{ a: 1 }], map: { b: 2 } }
      expectRows(fill, [[other, { ...other, keep: 7, comment: 'none' }]])
    },
  )

  labTest(
    'also fills in false, 0 and an empty text',
    {
      scenario: 'A schema has the defaults paused=false, weight=0 and prefix="". A user sends none of these fields.',
      rule: 'false, 0 and "" are defaults like any other. Without them, a program would find no value.',
      source: DEFAULTING,
    },
    () => {
      const properties = { paused: { default: false }, weight: { default: 0 }, prefix: { default: '' } }
      expect(withDefaults({}, { type: 'object', properties })).toEqual({ paused: false, weight: 0, prefix: '' })
    },
  )

  labTest(
    'leaves no map incomplete',
    {
      scenario:
        'A port has the default protocol TCP. There are ports in a list and in a map. `retry` has the default {}.',
      rule: 'No map in the result lacks a field that has a default, at any depth.',
      source: DEFAULTING,
    },
    () => {
      const sent = { ports: [{ number: 80 }, { number: 53, protocol: 'UDP' }], targets: { main: { number: 1 } } }
      noteInput(sent)
      expect(withDefaults(sent, backup)).toEqual({
        ports: [
          { number: 80, protocol: 'TCP' },
          { number: 53, protocol: 'UDP' },
        ],
        targets: { main: { number: 1, protocol: 'TCP' } },
        keep: 7,
        comment: 'none',
        retry: { limit: 3 },
      })
      const routes: Schema = { type: 'array', items: { type: 'array', items: port } }
      noteInput('a list of lists of ports: [[{}, {}]]')
      expect(withDefaults([[{}, {}]], routes)).toEqual([[{ protocol: 'TCP' }, { protocol: 'TCP' }]])
    },
  )

  labTest(
    'creates no object for the defaults inside of it',
    {
      scenario: 'The field `spec` has no default, but `spec.keep` has one. A user sends no spec.',
      rule: 'A default inside of an object is used only if the object is there.',
      source: DEFAULTING,
    },
    () => {
      expect(withDefaults({ kind: 'Backup' }, { type: 'object', properties: { spec: backup } })).toEqual({
        kind: 'Backup',
      })
    },
  )

  labTest(
    'treats a null as missing, unless the schema allows it',
    {
      scenario: 'A user sends nulls. keep, comment, retry and retry.limit have defaults, and only comment is nullable.',
      rule: 'A null that is not allowed is replaced by the default, or removed if there is none. An allowed null stays.',
      source: `${DEFAULTING}; PruneNonNullableNullsWithoutDefaults`,
    },
    () => {
      const sent = { keep: null, schedule: null, comment: null, retry: { limit: 1 } }
      noteInput(sent)
      expect(withDefaults(sent, backup)).toEqual({ keep: 7, comment: null, retry: { limit: 1 } })
      const fill = (value: object) => withDefaults(value, backup)
      const usual = { keep: 7, comment: 'none', retry: { limit: 3 } }
      expectRows(fill, [
        [{ retry: null }, usual],
        [{ retry: { limit: null } }, usual],
        [{ targets: { main: null } }, { ...usual, targets: {} }],
      ])
      noteRule('A field that is null may have no schema.')
      expect(() => fill({ unknown: null })).not.toThrow()
    },
  )
})

describe('Remove unknown fields', () => {
  const prune = (value: unknown, schema: Schema) => {
    const removed: string[] = []
    noteInput(value)
    const result = pruned(deepFreeze(value), deepFreeze(schema), removed)
    return { result, removed: inAnyOrder(removed) }
  }

  labTest(
    'removes unknown fields, and names them',
    {
      scenario:
        'A user writes `kept` instead of `keep`, and `nmber` in the second port of a list and in a port of a map.',
      rule: 'A field without a schema is removed, at every depth. The list gets its whole path.',
      source: PRUNING,
    },
    () => {
      const sent = { kept: 1, ports: [{ number: 80 }, { nmber: 81 }], targets: { main: { nmber: 1, number: 2 } } }
      expect(prune(sent, backup)).toEqual({
        result: { ports: [{ number: 80 }, {}], targets: { main: { number: 2 } } },
        removed: ['kept', 'ports[1].nmber', 'targets.main.nmber'],
      })
      expect(prune({ a: 1, b: { c: 2 }, keep: 1 }, backup)).toEqual({ result: { keep: 1 }, removed: ['a', 'b'] })
      noteRule('A known field stays, whatever its value. Pruning fills in no defaults.')
      const plain = { schedule: '@daily', keep: 0, comment: null, ports: [], retry: {} }
      expect(prune(plain, backup)).toEqual({ result: plain, removed: [] })
    },
  )

  labTest(
    'keeps unknown fields if the schema says so',
    {
      scenario: 'The schema has `x-kubernetes-preserve-unknown-fields`, and knows only the field `port`.',
      rule: 'Unknown fields stay with everything in them. Known fields are still pruned by their own schema.',
      source: PRUNING,
    },
    () => {
      const open: Schema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true, properties: { port } }
      expect(prune({ port: { number: 1, x: 1 }, more: { deep: [{ a: 1 }] } }, open)).toEqual({
        result: { port: { number: 1 }, more: { deep: [{ a: 1 }] } },
        removed: ['port.x'],
      })
      noteRule('If a list keeps unknown fields, so do its items. Their known fields are still pruned.')
      const items: Schema = { type: 'object', properties: { port } }
      const list: Schema = { type: 'array', 'x-kubernetes-preserve-unknown-fields': true, items }
      expect(
        prune({ list: [{ port: { number: 1, x: 1 }, more: 2 }] }, { type: 'object', properties: { list } }),
      ).toEqual({
        result: { list: [{ port: { number: 1 }, more: 2 }] },
        removed: ['list[0].port.x'],
      })
    },
  )

  labTest(
    'keeps the fields of every object in an embedded object',
    {
      scenario: 'A field contains a whole object, and its schema names only `spec`.',
      rule: 'With `x-kubernetes-embedded-resource`, apiVersion, kind and metadata stay as they are. Without it, they are fields like any other.',
      source: `${PRUNING}, metaFields`,
    },
    () => {
      const object = { apiVersion: 'v1', kind: 'Pod', metadata: { labels: { a: 'b' } }, spec: {}, status: {} }
      const schema: Schema = { type: 'object', properties: { spec: { type: 'object' } } }
      const { status: _, ...kept } = object
      expect(prune(object, { ...schema, 'x-kubernetes-embedded-resource': true })).toEqual({
        result: kept,
        removed: ['status'],
      })
      expect(prune(object, schema).result).toEqual({ spec: {} })
      const withMetadata: Schema = { ...schema, properties: { ...schema.properties, metadata: { type: 'object' } } }
      expect(
        prune(object, { ...withMetadata, 'x-kubernetes-embedded-resource': true }),
        'if the schema also lists metadata, without fields',
      ).toEqual({ result: kept, removed: ['status'] })
      noteRule('Only the schema that says so is an embedded object, not the one around it or those in it.')
      const embedded: Schema = { ...schema, 'x-kubernetes-embedded-resource': true }
      const template = { kind: 'Pod', spec: { kind: 'x' } }
      expect(prune({ kind: 'x', template }, { type: 'object', properties: { template: embedded } })).toEqual({
        result: { template: { kind: 'Pod', spec: {} } },
        removed: ['kind', 'template.spec.kind'],
      })
    },
  )
})
