import { expect, it } from 'vitest'
import { schemaTexts } from '#kit/api/schemas/schema-texts.ts'
import { FIELD_SENTENCES } from './field-sentences.ts'

it.each(Object.entries(FIELD_SENTENCES))('describes only fields that %s has', (type, sentences) => {
  const name = Object.keys(schemaTexts).find((each) => each.endsWith(`.v1.${type}`))!
  expect(Object.keys(JSON.parse(schemaTexts[name]!).fields)).toEqual(expect.arrayContaining(Object.keys(sentences)))
})
