/** Step 2.1: what does a request ask for? */
import { describe, expect } from 'vitest'
import * as requestInfoModule from '#apiserver/request-info.ts'
import { resourcePath, resources } from '#kit/api/resources.ts'
import { combinations } from '#testing/all-inputs.ts'
import { expectEqual } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRows, randomFor } from './fixtures.ts'

const { parseRequestInfo, resourceVerb } = withFrozenInputs(requestInfoModule)

const SOURCE = 'apiserver pkg/endpoints/request/requestinfo.go'

function parse(method: string, path: string, query: Record<string, string[]> = {}) {
  noteInput({ method, path, query })
  return parseRequestInfo({ method, path, query })
}

describe('the verb', () => {
  labTest(
    'is derived from the HTTP method',
    {
      scenario: 'POST, PUT, PATCH, DELETE, GET and HEAD of one pod.',
      rule: 'POST creates, PUT updates, PATCH patches, DELETE deletes, GET and HEAD get.',
      source: SOURCE,
    },
    () => {
      const verb = (method: string) => resourceVerb({ method, query: {} }, 'web')
      expect({
        POST: verb('POST'),
        PUT: verb('PUT'),
        PATCH: verb('PATCH'),
        DELETE: verb('DELETE'),
        GET: verb('GET'),
        HEAD: verb('HEAD'),
      }).toEqual({ POST: 'create', PUT: 'update', PATCH: 'patch', DELETE: 'delete', GET: 'get', HEAD: 'get' })
    },
  )

  labTest(
    'is about many objects if the path has no name',
    {
      scenario: 'Requests for all pods of a namespace, with each method, and with and without ?watch.',
      rule: 'Without a name, get is list (or watch), and delete is deletecollection.',
      source: SOURCE,
    },
    () => {
      const verb = (request: Parameters<typeof resourceVerb>[0]) => resourceVerb(request, '')
      expectRows(verb, [
        [{ method: 'GET', query: {} }, 'list'],
        [{ method: 'HEAD', query: {} }, 'list'],
        [{ method: 'DELETE', query: {} }, 'deletecollection'],
        [{ method: 'GET', query: { watch: ['true'] } }, 'watch'],
        [{ method: 'HEAD', query: { watch: ['true'] } }, 'watch'],
      ])
      noteRule('?watch=1 asks for a watch, too. ?watch=false and ?watch=0 do not.')
      expectRows(verb, [
        [{ method: 'GET', query: { watch: ['1'] } }, 'watch'],
        [{ method: 'GET', query: { watch: ['false'] } }, 'list'],
        [{ method: 'GET', query: { watch: ['0'] } }, 'list'],
      ])
      noteRule('Only a list becomes a watch. POST, PUT and PATCH have the same verb with and without a name.')
      expectRows(verb, [
        [{ method: 'DELETE', query: { watch: ['true'] } }, 'deletecollection'],
        [{ method: 'POST', query: { watch: ['true'] } }, 'create'],
        [{ method: 'PUT', query: {} }, 'update'],
        [{ method: 'PATCH', query: {} }, 'patch'],
      ])
    },
  )

  labTest(
    'is get for one object, even with ?watch=true',
    {
      scenario: 'GET of one pod with ?watch=true, which only lists understand.',
      rule: 'Only requests without a name can become watches.',
      source: SOURCE,
    },
    () => {
      const verb = resourceVerb({ method: 'GET', query: { watch: ['true'] } }, 'web')
      expect(verb, 'GET of the pod web, with ?watch=true').toBe('get')
    },
  )
})

describe('the path', () => {
  labTest(
    'names group, version, namespace, resource, name and subresource',
    {
      scenario: 'PUT /apis/apps/v1/namespaces/shop/deployments/web/status',
      rule: 'After the version follow namespaces/NAMESPACE, the resource, the name and the subresource.',
      source: SOURCE,
    },
    () => {
      expect(parse('PUT', '/apis/apps/v1/namespaces/shop/deployments/web/status')).toEqual({
        isResourceRequest: true,
        verb: 'update',
        path: '/apis/apps/v1/namespaces/shop/deployments/web/status',
        apiPrefix: 'apis',
        apiGroup: 'apps',
        apiVersion: 'v1',
        namespace: 'shop',
        resource: 'deployments',
        subresource: 'status',
        name: 'web',
      })
    },
  )

  labTest(
    'may continue after the subresource',
    {
      scenario: 'GET /api/v1/namespaces/shop/pods/web/proxy/css/site.css: the rest is for the program in the pod.',
      rule: 'The subresource is the part directly after the name, not the last part.',
      source: SOURCE,
    },
    () =>
      expect(parse('GET', '/api/v1/namespaces/shop/pods/web/proxy/css/site.css')).toMatchObject({
        resource: 'pods',
        name: 'web',
        subresource: 'proxy',
      }),
  )

  labTest(
    'of the core group has no group in it',
    {
      scenario: 'GET /api/v1/nodes/node-1, and a list of all pods of the cluster.',
      rule: '/api means the core group, whose name is empty.',
      source: SOURCE,
    },
    () => {
      expect(parse('GET', '/api/v1/nodes/node-1')).toMatchObject({
        apiPrefix: 'api',
        apiGroup: '',
        apiVersion: 'v1',
        resource: 'nodes',
        name: 'node-1',
        namespace: '',
      })
      const pods = { path: '/api/v1/pods', verb: 'list', resource: 'pods', namespace: '', name: '' }
      expect(parse('GET', '/api/v1/pods')).toMatchObject(pods)
    },
  )

  labTest(
    'of a namespace is about the namespace itself, and other paths with the same words are not',
    {
      scenario: 'Paths with the words namespaces, status and finalize, in each place where they can stand.',
      rule: 'A namespace is a resource called namespaces; status and finalize are its subresources, not resources in it.',
      source: SOURCE,
    },
    () => {
      expect(parse('GET', '/api/v1/namespaces/shop')).toMatchObject({
        resource: 'namespaces',
        name: 'shop',
        namespace: 'shop',
        subresource: '',
      })
      for (const subresource of ['status', 'finalize']) {
        const path = `/api/v1/namespaces/shop/${subresource}`
        expect(parse('PUT', path)).toMatchObject({
          path,
          resource: 'namespaces',
          name: 'shop',
          namespace: 'shop',
          subresource,
        })
      }
      const all = { path: '/api/v1/namespaces', verb: 'list', resource: 'namespaces', namespace: '', name: '' }
      expect(parse('GET', '/api/v1/namespaces')).toMatchObject(all)
      noteRule('Every other word after the name of a namespace is a resource in this namespace.')
      const pod = { namespace: 'shop', resource: 'pods', name: 'status', subresource: '' }
      expect(parse('GET', '/api/v1/namespaces/shop/pods/status')).toMatchObject(pod)
      noteRule('Only "namespaces" directly after the version begins a namespace.')
      const node = { namespace: '', resource: 'nodes', name: 'namespaces', subresource: 'status' }
      expect(parse('GET', '/api/v1/nodes/namespaces/status')).toMatchObject(node)
    },
  )

  labTest(
    'is no resource if it ends too early, or begins with another word',
    {
      scenario:
        'GET of /version, /healthz/etcd, /api, /api/v1, /apis, /apis/apps, /apis/apps/v1, / and /openapi/v3/apis/apps/v1.',
      rule: 'Only /api and /apis lead to resources. Discovery, health, version and schemas are other paths; their verb is the method.',
      source: SOURCE,
    },
    () => {
      for (const path of [
        '/version',
        '/healthz/etcd',
        '/api',
        '/api/v1',
        '/apis',
        '/apis/apps',
        '/apis/apps/v1',
        '/',
        '/openapi/v3/apis/apps/v1',
        '/apiextensions/v1/things/web',
      ]) {
        expect(parse('GET', path)).toMatchObject({
          path,
          isResourceRequest: false,
          verb: 'get',
          resource: '',
        })
      }
    },
  )

  labTest(
    'is decoded',
    {
      scenario:
        'A name has a percent-encoded colon in it: /apis/rbac.authorization.k8s.io/v1/clusterroles/system%3Anode.',
      rule: 'The parts of the path are decoded (splitPath).',
      source: 'RFC 3986 §2.4',
    },
    () => {
      const path = '/apis/rbac.authorization.k8s.io/v1/clusterroles/system%3Anode'
      expect(parse('GET', path)).toMatchObject({ name: 'system:node', subresource: '' })
    },
  )

  labTest(
    'takes the name from a field selector',
    {
      scenario: 'Requests with a field selector. kubectl get pod web -w sends ?fieldSelector=metadata.name=web.',
      rule: 'A list or watch with this selector has the name, so that rules about names apply to it. Other requests ignore the selector.',
      source: SOURCE,
    },
    () => {
      const query = { watch: ['true'], fieldSelector: ['metadata.name=web'] }
      expect(parse('GET', '/api/v1/namespaces/shop/pods', query)).toMatchObject({ verb: 'watch', name: 'web' })
      const { fieldSelector } = query
      expect(parse('GET', '/api/v1/pods', { fieldSelector })).toMatchObject({ verb: 'list', name: 'web' })
      expect(parse('GET', '/api/v1/pods', { fieldSelector: ['status.phase=Running'] })).toMatchObject({ name: '' })
      const many = { verb: 'deletecollection', name: '' }
      expect(parse('DELETE', '/api/v1/namespaces/shop/pods', query), 'DELETE with the selector').toMatchObject(many)
      expect(parse('POST', '/api/v1/namespaces/shop/pods', query)).toMatchObject({ verb: 'create', name: '' })
      const other = { verb: 'get', name: 'other' }
      expect(parse('GET', '/api/v1/namespaces/shop/pods/other', query), 'a name in the path').toMatchObject(other)
    },
  )

  labTest(
    'is parsed back into the parts from which it was built',
    {
      scenario: 'Two hundred random paths, built by the client that all components use.',
      rule: 'Parsing a path gives the values with which it was built.',
      source: SOURCE,
    },
    (context) => {
      const random = randomFor(context)
      for (let run = 0; run < 200; run++) {
        const resource = random.pick(Object.values(resources))
        const namespace =
          resource.namespaced && random.chance(0.8) ? random.pick(['default', 'status', 'a-b']) : undefined
        const name = random.chance(0.7) ? random.pick(['web', 'x.y', 'ünï']) : undefined
        const subresource = name && resource.plural !== 'namespaces' ? random.pick(['', 'status', 'scale']) : ''
        const path = resourcePath(resource, { namespace, name, subresource })
        const expectedNamespace = resource.plural === 'namespaces' ? (name ?? '') : (namespace ?? '')
        expectEqual(parse('GET', path), {
          isResourceRequest: true,
          verb: name ? 'get' : 'list',
          path,
          apiPrefix: resource.group === '' ? 'api' : 'apis',
          apiGroup: resource.group,
          apiVersion: resource.version,
          namespace: expectedNamespace,
          resource: resource.plural,
          subresource,
          name: name ?? '',
        })
      }
    },
  )
})

labTest(
  'a word in a path gets its meaning only from its place',
  {
    scenario: 'Namespaces and objects have names that are also words of the API, such as status.',
    rule: 'An object may have any name, and so may a namespace.',
    source: SOURCE,
  },
  () => {
    const names = ['', 'web', 'namespaces', 'status', 'finalize', 'pods', 'v1', 'api', 'apis', 'watch']
    const subresources = ['', 'status', 'finalize']
    const expectParts = (path: string, expected: object) => {
      const { namespace, resource, name, subresource } = parse('GET', path.replace(/\/+$/, ''))
      expectEqual({ namespace, resource, name, subresource }, expected)
    }
    for (const { prefix, ...parts } of combinations({
      prefix: ['/api/v1', '/apis/metrics.k8s.io/v1beta1'],
      namespace: names,
      resource: ['pods'],
      name: names,
      subresource: subresources,
    })) {
      const { namespace, name, subresource } = parts
      if (subresource && !name) continue
      expectParts(`${prefix}${namespace && `/namespaces/${namespace}`}/pods/${name}/${subresource}`, parts)
    }
    for (const { name, subresource } of combinations({ name: names.slice(1), subresource: subresources })) {
      expectParts(`/api/v1/namespaces/${name}/${subresource}`, {
        namespace: name,
        resource: 'namespaces',
        name,
        subresource,
      })
    }
  },
)

labTest(
  'each method has the right verb and name with each query',
  {
    scenario: 'Requests go to a collection, to one of its objects, to a subresource, and to a path without a resource.',
    rule: 'The query can turn a list into a watch, and can give either of them a name. It changes nothing else.',
    source: SOURCE,
  },
  () => {
    const cases = combinations({
      verbs: [
        { method: 'GET', one: 'get', many: 'list' },
        { method: 'HEAD', one: 'get', many: 'list' },
        { method: 'POST', one: 'create', many: 'create' },
        { method: 'PUT', one: 'update', many: 'update' },
        { method: 'PATCH', one: 'patch', many: 'patch' },
        { method: 'DELETE', one: 'delete', many: 'deletecollection' },
      ],
      collection: ['/api/v1/nodes', '/api/v1/namespaces', '/apis/apps/v1/namespaces/shop/deployments'],
      watch: ['false', 'true'],
      selector: ['metadata.name!=db', 'metadata.name=db', 'metadata.namespace=db', 'involvedObject.name=db'],
    })
    for (const { verbs, collection, watch, selector } of cases) {
      const { method, one, many } = verbs
      const query = { watch: [watch], fieldSelector: [selector] }
      const selected = selector === 'metadata.name=db' ? 'db' : ''
      const meaningOf = (path: string) => {
        const { verb, name } = parse(method, path, query)
        return { verb, name }
      }
      const ofList = { verb: watch === 'true' ? 'watch' : 'list', name: selected }
      expectEqual(meaningOf(collection), many === 'list' ? ofList : { verb: many, name: '' })
      expectEqual(parse(method, collection, query).namespace, collection.includes('shop') ? 'shop' : '', 'namespace')
      expectEqual(meaningOf(`${collection}/web`), { verb: one, name: 'web' })
      expectEqual(meaningOf(`${collection}/web/status`), { verb: one, name: 'web' })
      expectEqual(meaningOf('/apis/apps/v1'), { verb: method.toLowerCase(), name: '' })
    }
  },
)
