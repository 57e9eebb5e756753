import { parseRequestInfo } from '#apiserver/request-info.ts'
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
    if (misread === 0) return 'The server understands every request, so the controller can finish.'
    return `The server misreads ${misread} of the requests, so the controller cannot finish.`
  },
}

export const names: FigureDemo = {
  about: 'Access rules decide by what the server understands. These requests have names in unusual places.',
  lanes: LANES,
  tests: ['takes the name from a field selector', 'of a namespace is about', 'is parsed back into the parts'],
  play(show) {
    const misread = send(show, {
      'GET namespaces/test/pods/status': 'get pods "status" in test',
      'GET nodes/namespaces': 'get nodes "namespaces"',
      'GET nodes ?fieldSelector=metadata.name=a': 'list nodes "a"',
      'POST nodes ?fieldSelector=metadata.name=a': 'create nodes',
      'DELETE nodes ?fieldSelector=metadata.name=a': 'deletecollection nodes',
    })
    return `The wrong access rule decides about ${misread} of the requests.`
  },
}

/** Takes requests with what their client means by them. Returns how many the server understands differently. */
function send(show: Show, requests: Readonly<Record<string, string>>): number {
  let misread = 0
  for (const [request, meant] of Object.entries(requests)) {
    const understood = understand(request)
    if (understood !== meant) misread++
    show({ cells: [request.replace(' namespaces/', ' …/'), understood], harm: understood !== meant })
  }
  return misread
}

function understand(request: string): string {
  const [method = '', path, search] = request.split(' ')
  const query = { fieldSelector: new URLSearchParams(search).getAll('fieldSelector') }
  const info = parseRequestInfo({ method, path: `/api/v1/${path}`, query })
  if (!info.isResourceRequest) return 'no resource'
  const resource = info.subresource ? `${info.resource}/${info.subresource}` : info.resource
  const place = info.namespace && info.resource !== 'namespaces' && `in ${info.namespace}`
  return [info.verb, resource, info.name && `"${info.name}"`, place].filter(Boolean).join(' ')
}
