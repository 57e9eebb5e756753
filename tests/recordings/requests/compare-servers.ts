/** Sends the same requests to our API server and to another one, and compares the answers. */
import { startPlainServer } from '../../apiserver/testing/plain-server.ts'
import { differencesBetween } from './differences.ts'
import { type KnownVersions, type MaskedAnswer, maskedAnswer } from './masked-answer.ts'
import { type Step, scenarios } from './scenarios.ts'
import { type AskedServer, type ParsedResponse, serverAt } from './server.ts'

export interface ServerComparison {
  readonly name: string
  /** `spec.replicas: 1, there 2` */
  readonly differences: readonly string[]
}

export interface OtherServer {
  readonly url: string
  readonly token: string
  /** Only scenarios with one of these words in their name: "Pod,Deployment". */
  readonly only?: string | undefined
}

/** Pods need it. It may exist already. */
const CREATE_ACCOUNT: Step = {
  name: '',
  method: 'POST',
  path: '/api/v1/namespaces/default/serviceaccounts',
  body: { metadata: { name: 'default' } },
}

export async function compareServers(
  { url, token, only }: OtherServer,
  onComparison: (comparison: ServerComparison) => void,
): Promise<void> {
  const own = await startPlainServer()
  const players = [new Player(serverAt(own.url, 'admin')), new Player(serverAt(url, token))] as const
  const both = <T>(play: (player: Player) => Promise<T>) => Promise.all([play(players[0]), play(players[1])])
  try {
    await both((player) => player.play(CREATE_ACCOUNT))
    for (const { name, steps } of scenarios(only)) {
      await both(async (player) => player.begin())
      for (const step of steps) {
        const [ours, theirs] = await both((player) => player.play(step))
        onComparison({ name: `${name}: ${step.name}`, differences: differencesBetween(ours, theirs) })
      }
      await both((player) => player.cleanUp())
    }
  } finally {
    for (const player of players) player.close()
    await own.stop()
  }
}

/** The answers of one server, in the order of the requests. */
export async function answersOf({ url, token, only }: OtherServer): Promise<[name: string, answer: MaskedAnswer][]> {
  const player = new Player(serverAt(url, token))
  const answers: [string, MaskedAnswer][] = []
  try {
    await player.play(CREATE_ACCOUNT)
    for (const { name, steps } of scenarios(only)) {
      player.begin()
      for (const step of steps) answers.push([`${name}: ${step.name}`, await player.play(step)])
      await player.cleanUp()
    }
  } finally {
    player.close()
  }
  return answers
}

/** Runs scenarios on one server. */
class Player {
  readonly #server: AskedServer
  readonly #versions: KnownVersions = new Map()
  /** The paths of all objects that the scenario has created. */
  #created: string[] = []
  /** The object of the last POST or GET, for the next updates. */
  #current: ParsedResponse['object'] = {}
  #continue = ''

  constructor(server: AskedServer) {
    this.#server = server
  }

  begin(): void {
    this.#created = []
  }

  async play(step: Step): Promise<MaskedAnswer> {
    const { method, body, path } = step
    const answer = await this.#server.ask({
      ...step,
      path: path.replace('CONTINUE', this.#continue),
      body: typeof body === 'function' ? body(this.#current) : body,
    })
    const { name, uid } = answer.object.metadata ?? {}
    const isStored = uid && !path.includes('dryRun')
    if (isStored && method === 'POST') this.#created.push(`${path.split('?')[0]}/${name}`)
    if (isStored && (method === 'POST' || method === 'GET')) this.#current = answer.object
    this.#continue = (answer.object.metadata as { continue?: string } | undefined)?.continue ?? this.#continue
    return maskedAnswer(answer, this.#versions)
  }

  async cleanUp(): Promise<void> {
    for (const path of this.#created.reverse()) {
      const contentType = 'application/merge-patch+json'
      await this.#server.ask({ method: 'PATCH', path, contentType, body: { metadata: { finalizers: null } } })
      await this.#server.ask({
        method: 'DELETE',
        path,
        body: { gracePeriodSeconds: 0, propagationPolicy: 'Background' },
      })
      // There is no controller that removes the finalizer of a namespace.
      const [, namespace] = /\/namespaces\/([^/]+)$/.exec(path) ?? []
      const body = { metadata: { name: namespace }, spec: { finalizers: [] } }
      if (namespace) await this.#server.ask({ method: 'PUT', path: `${path}/finalize`, body })
    }
  }

  close(): void {
    this.#server.close()
  }
}
