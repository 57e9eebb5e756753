/**
 * A write to a custom resource begins with the object as a reader sees it, pruned and defaulted by today's schema.
 * Otherwise, a change of the schema would count as a change by the writer.
 */
import type { CustomKind } from '../kinds/custom-kind.ts'
import type { Call } from './context.ts'

export function withReadDefaults(call: Call, { defaulted }: CustomKind): Call {
  const { objects } = call.context
  const defaulting: typeof objects = {
    async get(key) {
      const object = await objects.get(key)
      return object && defaulted(object)
    },
    create: (key, object, lease) => objects.create(key, object, lease),
    guaranteedUpdate: (key, update, guess) =>
      objects.guaranteedUpdate(key, (current) => update(current && defaulted(current)), guess),
  }
  return { ...call, context: { ...call.context, objects: defaulting } }
}
