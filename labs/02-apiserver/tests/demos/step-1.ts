import { parseRequestInfo, resourceVerb } from '#apiserver/request-info.ts'
import type { FigureDemo, Show } from '#testing/demo.ts'

const LANES = ['request (… is /api/v1/namespaces)', 'the server understands']

export const demo: FigureDemo = {
  about: 'A controller empties the namespace test, and reports that it has finished.',
  lanes: LANES,
  tests: ['of a namespace is about the namespace itself', 'is about many objects', 'of the core group'],
  play(show) {
    const misread = send(show, {
      'GET namespaces/test': 'get namespaces "test"',
      'GET namespaces/test/pods': 'list pods in test',
      'DELETE namespaces/test/pods/shop': 'delete pods "shop" in test',
      'PUT namespaces/test/status': 'update namespaces/status "test"',
      'PUT namespaces/test/finalize': 'update namespaces/finalize "test"',
    })
    if (misread.length === 0) return 'The server understands every request, so the controller can finish.'
    return `The server misreads ${misread.length} of the requests, so the controller cannot finish.`
  },
}

export const otherPaths: FigureDemo = {
  about: 'A namespace has more than pods, also custom resources such as backups. And anything may be named status.',
  lanes: LANES,
  tests: ['of a namespace is about', 'is parsed back into the parts'],
  play(show) {
    const misread = send(show, {
      'GET namespaces/test/services': 'list services in test',
      'POST namespaces/test/backups': 'create backups in test',
      'GET namespaces/test/pods/status': 'get pods "status" in test',
      'PUT namespaces/test/pods/shop/status': 'update pods/status "shop" in test',
      'GET namespaces/status/pods': 'list pods in status',
      'GET namespaces/test/status': 'get namespaces/status "test"',
      'GET nodes/a/proxy': 'get nodes/proxy "a"',
    })
    return misread.length === 0
      ? 'The server understands every request.'
      : `The server misreads a request. It should understand: ${misread[0]}.`
  },
}

export const names: FigureDemo = {
  about: 'Anna has permission for exactly these requests. Access rules decide by what the server understands.',
  lanes: LANES,
  tests: [
    'takes the name from a field selector',
    'of a namespace is about',
    'is get for one object',
    'is about many objects',
    'is parsed back into the parts',
  ],
  play(show) {
    const misread = send(show, {
      'GET namespaces/test/pods/status': 'get pods "status" in test',
      'GET nodes/namespaces': 'get nodes "namespaces"',
      'GET nodes ?fieldSelector=metadata.name=a': 'list nodes "a"',
      'GET nodes ?watch=true': 'watch nodes',
      'GET nodes/a ?watch=true': 'get nodes "a"',
    })
    if (misread.length === 0) return 'Anna can do all that she is allowed to do.'
    return `Anna gets 403 Forbidden for a request that she is allowed to make: ${misread[0]}.`
  },
}

export const borrowedName: FigureDemo = {
  about: 'An access rule allows Anna every verb, but only for the pod named debug. She puts that name into queries.',
  lanes: ['Anna', 'API server'],
  tests: ['takes the name from a field selector'],
  play(show) {
    const query = { fieldSelector: ['metadata.name=debug'] }
    for (const [method, path, effect] of [
      ['POST', 'pods', 'create a pod with any name'],
      ['GET', 'pods/shop', 'pass the access check for the pod shop'],
      ['DELETE', 'pods', 'send a DELETE for the collection of pods'],
    ] as const) {
      show({ who: 'Anna', to: 'API server', text: `${method} ${path}, metadata.name=debug` })
      const info = parseRequestInfo({ method, path: `/api/v1/namespaces/default/${path}`, query })
      const harm = info.isResourceRequest && info.name === 'debug'
      show({ who: 'API server', to: 'Anna', text: harm ? `allowed: ${info.verb} "debug"` : '403 Forbidden', harm })
      if (harm) return `Anna has rights only for the pod debug, and can ${effect}.`
    }
    return 'The query gives Anna no further rights.'
  },
}

export const verbs: FigureDemo = {
  about: 'Access rules allow verbs, and not HTTP methods. Anna has the permission for each of these requests.',
  lanes: ['request', 'Anna may', 'the server checks'],
  tests: ['the verb'],
  play(show) {
    const allowed = {
      'GET pods/shop': 'get',
      'GET pods': 'list',
      'GET pods ?watch=true': 'watch',
      'GET pods/shop ?watch=true': 'get',
      'POST pods': 'create',
      'PUT pods/shop': 'update',
      'DELETE pods/shop': 'delete',
      'DELETE pods': 'deletecollection',
    }
    let refused: string | undefined
    for (const [request, verb] of Object.entries(allowed)) {
      const [method = '', path = '', search] = request.split(' ')
      const checked = resourceVerb({ method, query: queryOf(search) }, path.split('/')[1] ?? '')
      show({ cells: [request, verb, String(checked)], harm: checked !== verb })
      if (checked !== verb) refused ??= request
    }
    if (!refused) return 'Anna can do all that she is allowed to do.'
    return `Anna gets 403 Forbidden for a request that she is allowed to make: ${refused}.`
  },
}

/** Takes requests with what their client means by them. Returns the meanings that the server has missed. */
function send(show: Show, requests: Readonly<Record<string, string>>): string[] {
  const misread: string[] = []
  for (const [request, meant] of Object.entries(requests)) {
    const understood = understand(request)
    if (understood !== meant) misread.push(meant)
    show({ cells: [request.replace(' namespaces/', ' …/'), understood], harm: understood !== meant })
  }
  return misread
}

function queryOf(search: string | undefined): Record<string, string[]> {
  return Object.fromEntries([...new URLSearchParams(search)].map(([key, value]) => [key, [value]]))
}

function understand(request: string): string {
  const [method = '', path, search] = request.split(' ')
  const info = parseRequestInfo({ method, path: `/api/v1/${path}`, query: queryOf(search) })
  if (!info.isResourceRequest) return 'no resource'
  const resource = info.subresource ? `${info.resource}/${info.subresource}` : info.resource
  const place = info.namespace && info.resource !== 'namespaces' && `in ${info.namespace}`
  return [info.verb, resource, info.name && `"${info.name}"`, place].filter(Boolean).join(' ')
}
