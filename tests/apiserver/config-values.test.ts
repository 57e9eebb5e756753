/** Validation of ConfigMaps and Secrets. Source: kubernetes `pkg/apis/core/validation/validation.go` (ValidateConfigMap, ValidateSecret). */

import { expect, it } from 'vitest'
import { fixedFieldErrors } from '#apiserver/given/validation/field-checks.ts'
import type { ApiObject, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { rowOf } from '#tests/apiserver/testing/all-kinds.ts'

const configMaps = rowOf(resources.configMaps)
const secrets = rowOf(resources.secrets)

const MEBIBYTE = 1024 * 1024
const metadata = { name: 'x', uid: 'u', resourceVersion: '1', creationTimestamp: '2026-01-01T00:00:00Z' }
const texts = (errors: readonly FieldError[]) => errors.map(({ field, message }) => `${field}: ${message}`)
const base64 = (bytes: number) => Buffer.alloc(bytes).toString('base64')

it('ConfigMaps and Secrets have at most 1 MiB of text and bytes together', () => {
  const map = (more: number): ApiObject => ({ data: { a: 'x'.repeat(MEBIBYTE - 10) }, binaryData: { b: base64(more) } })
  expect(configMaps.validate!(map(10))).toEqual([])
  expect(texts(configMaps.validate!(map(11)))).toEqual(['[]: Too long: may not be more than 1048576 bytes'])
  expect(secrets.validate!({ data: { a: base64(MEBIBYTE) } })).toEqual([])
  expect(texts(secrets.validate!({ data: { a: base64(MEBIBYTE + 1) } }))).toEqual([
    'data: Too long: may not be more than 1048576 bytes',
  ])
})

it('ConfigMaps and Secrets have unique keys that are valid file names', () => {
  const map: ApiObject = { data: { 'a/b': '', c: '' }, binaryData: { c: '' } }
  expect(texts(configMaps.validate!(map))).toEqual([
    expect.stringContaining('data[a/b]: Invalid value: "a/b": a valid config key must consist of'),
    'data[c]: Invalid value: "c": duplicate of key present in binaryData',
  ])
})

it('Secrets have the keys that their type requires', () => {
  const secret: ApiObject = { type: 'kubernetes.io/tls', data: { 'tls.crt': '' } }
  expect(texts(secrets.validate!(secret))).toEqual(['data[tls.key]: Required value'])
  const old = { apiVersion: 'v1', kind: 'Secret', ...secret, metadata } as Stored<ApiObject>
  expect(texts(fixedFieldErrors({ ...old, type: 'Opaque' }, old))).toEqual([
    'type: Invalid value: "Opaque": field is immutable',
  ])
})

it('immutable ConfigMaps and Secrets cannot be changed', () => {
  const old = { metadata, data: { a: '1' }, immutable: true } as Stored<ApiObject>
  expect(configMaps.validateUpdate!({ ...old, binaryData: {} }, old)).toEqual([])
  const refusal = 'Forbidden: field is immutable when `immutable` is set'
  expect(texts(configMaps.validateUpdate!({ metadata, data: { a: '2' } }, old))).toEqual([
    `immutable: ${refusal}`,
    `data: ${refusal}`,
  ])
  expect(texts(secrets.validateUpdate!({ ...old, data: {} }, old))).toEqual([`data: ${refusal}`])
})
