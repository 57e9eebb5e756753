/** Requests to the dashboard's server. The token of the page's own address goes with each. */
import type { ClusterView } from '../cluster-view.ts'
import type { PageRequest } from '../page-requests.ts'

const STOPPED = 'The dashboard has stopped: run "npm run dashboard" again.'

const token = new URLSearchParams(location.search).get('token') ?? ''

/** Throws an error with the server's words. */
export async function ask<Answer = { text: string }>(request: PageRequest): Promise<Answer> {
  const response = await fetch(addressOf('/ask'), { method: 'POST', body: JSON.stringify(request) }).catch((cause) => {
    throw new Error(STOPPED, { cause })
  })
  if (!response.ok) throw new Error(await response.text())
  return (await response.json()) as Answer
}

export function addressOf(path: string, query: Readonly<Record<string, string>> = {}): string {
  return `${path}?${new URLSearchParams({ ...query, token })}`
}

/** The browser connects again by itself after the connection is lost. */
export function followChanges(show: (view: ClusterView) => void, lost: (why: string) => void): void {
  const changes = new EventSource(addressOf('/changes'))
  changes.onmessage = ({ data }) => show(JSON.parse(data))
  changes.onerror = () => lost(STOPPED)
}
