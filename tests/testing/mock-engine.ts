/** The lists of a Docker engine, behind its API on this machine. Nothing runs in it. */
import { once } from 'node:events'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { json } from 'node:stream/consumers'
import Dockerode from 'dockerode'

interface Item {
  readonly Name: string
  readonly Labels: Readonly<Record<string, string>>
  /** The volume that a container uses. */
  readonly volume?: string
  /** Such a container is only listed on request. */
  readonly isStopped?: boolean
  /** The engine refuses to delete it, with this message. */
  readonly refusal?: string
  readonly refusalStatus?: number
}

type Kind = 'volumes' | 'networks' | 'containers' | 'images'
type Filters = { readonly label?: string[]; readonly volume?: string[] }

export type MockEngine = Awaited<ReturnType<typeof startMockEngine>>

export async function startMockEngine() {
  const items: Record<Kind, Item[]> = { volumes: [], networks: [], containers: [], images: [] }
  const server = createServer(async (request, response) => {
    const { pathname, searchParams } = new URL(request.url!, 'http://engine')
    const [, kind, name = 'json'] = pathname.split('/') as [string, Kind | '_ping', string?]
    const answer = (status: number, body?: unknown) => void response.writeHead(status).end(JSON.stringify(body))
    if (kind === '_ping') return answer(200, 'OK')
    if (name === 'create') {
      items[kind].push((await json(request)) as Item)
      return answer(201, {})
    }
    if (name === 'json') {
      const filters: Filters = JSON.parse(searchParams.get('filters') ?? '{}')
      const listed = items[kind].filter(({ isStopped }) => !isStopped || searchParams.get('all') === 'true')
      const list = listed.filter((item) => matches(item, filters)).map(shown)
      return answer(200, kind === 'volumes' ? { Volumes: list } : list)
    }
    const item = items[kind].find(({ Name }) => Name === name)
    if (!item) return answer(404, { message: 'not found' })
    if (request.method !== 'DELETE') return answer(200, shown(item))
    if (item.refusal) return answer(item.refusalStatus ?? 403, { message: item.refusal })
    items[kind] = items[kind].filter((other) => other !== item)
    return answer(204)
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const { port } = server.address() as AddressInfo
  return {
    items,
    docker: new Dockerode({ host: '127.0.0.1', port }),
    /** For DOCKER_HOST. */
    address: `tcp://127.0.0.1:${port}`,
    names: (kind: Kind) => items[kind].map(({ Name }) => Name),
    stop: () => server.close().closeAllConnections(),
  }
}

function matches({ Labels, volume = '' }: Item, filters: Filters): boolean {
  const labels = Object.entries(Labels).flatMap(([key, value]) => [key, `${key}=${value}`])
  return (filters.label ?? []).every((label) => labels.includes(label)) && (filters.volume?.includes(volume) ?? true)
}

function shown(item: Item) {
  return { ...item, Id: item.Name, Names: [`/${item.Name}`], RepoTags: [item.Name] }
}
