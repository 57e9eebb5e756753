/** The API server without any of its extensions. */
import { expect, it } from 'vitest'
import { describeKubectl } from '../testing/describe-kubectl.ts'
import { deployment } from '../testing/manifests.ts'

describeKubectl(
  'and a server without extensions',
  ({ output, failure }) => {
    it('read and apply objects', async () => {
      const stdin = deployment('web')
      expect(await output('apply --validate=false -f -', { stdin })).toBe('deployment.apps/web created\n')
      expect(await output('apply --validate=false -f -', { stdin })).toBe('deployment.apps/web unchanged\n')
      expect(await output('apply --server-side --validate=false --force-conflicts -f -', { stdin })).toContain(
        'web serverside-applied',
      )
      expect(await output('get deployments')).toMatch(/^NAME +READY +UP-TO-DATE +AVAILABLE +AGE\nweb +0\/3 /)
      expect(await output('get deployment web -o name')).toBe('deployment.apps/web\n')
      expect(await output('delete deployment web')).toContain('deleted')
    })

    it('say what there is not', async () => {
      expect(await output('api-resources -o name')).not.toMatch(/customresourcedefinitions|webhook|metrics/)
      expect(await failure('get customresourcedefinitions')).toContain("the server doesn't have a resource type")
      expect(await failure('get --raw /openapi/v3')).toContain('could not find the requested resource')
      expect(await failure('get --raw /api/v1/nodes/node-1/proxy/healthz')).toContain('does not forward')
    })
  },
  { extensions: [] },
)
