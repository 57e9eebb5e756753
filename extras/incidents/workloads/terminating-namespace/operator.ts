/**
 * An operator of databases that live outside the cluster. Its finalizer keeps a Database until the real one is archived
 * and removed.
 */
import type { ApiObject } from '#kit/api/objects.ts'
import type { Resource } from '#kit/api/resources.ts'
import { app, repeat } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'

export const GROUP = 'data.example.com'
export const FINALIZER = `${GROUP}/archive`
export const DATABASES = {
  group: GROUP,
  version: 'v1',
  plural: 'databases',
  kind: 'Database',
  namespaced: true,
} as Resource

/** What is outside the cluster. Databases are named by their namespaces. */
export interface DatabaseServer {
  readonly password: string
  readonly databases: Set<string>
  readonly archived: Set<string>
}

export const DEFINITION = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: databases.${GROUP} }
spec:
  group: ${GROUP}
  scope: Namespaced
  names: { kind: Database, plural: databases, singular: database }
  versions:
    - name: v1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }`

export function databaseIn(namespace: string): object {
  return { apiVersion: `${GROUP}/v1`, kind: 'Database', metadata: { name: 'main', namespace, finalizers: [FINALIZER] } }
}

export function operator(server: DatabaseServer): PretendImage {
  return app({
    serve(container, ordinary) {
      const client = container.client()
      const { WATCH_NAMESPACES: prefix = '', ARCHIVE_PASSWORD: password } = container.env
      container.log(
        prefix
          ? `managing Databases in namespaces that begin with "${prefix}"`
          : 'managing Databases in all namespaces',
      )

      async function reconcile({
        metadata: { name = '', namespace = '', deletionTimestamp, finalizers = [] } = {},
      }: ApiObject) {
        if (!namespace.startsWith(prefix) || !finalizers.includes(FINALIZER)) return
        if (!deletionTimestamp) return void server.databases.add(namespace)
        if (server.databases.has(namespace)) {
          if (password !== server.password)
            throw new Error(`cannot archive ${namespace}/${name}: the archive refuses ARCHIVE_PASSWORD`)
          server.archived.add(namespace)
          server.databases.delete(namespace)
          container.log(`archived and removed the database of ${namespace}/${name}`)
        }
        const patch = { metadata: { finalizers: finalizers.filter((each) => each !== FINALIZER) } }
        await client.patch(DATABASES, { namespace, name }, 'application/merge-patch+json', patch)
      }

      repeat(container, 5_000, async () => {
        for (const database of (await client.list(DATABASES)).items) await reconcile(database)
      })
      return ordinary
    },
  })
}
