/** The client with which commands start, stop and examine a cluster. None of its requests waits without a limit. */
import type Dockerode from 'dockerode'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { withinLimit } from '../images/time-limit.ts'

/** As long as a kubelet waits for its runtime (`--runtime-request-timeout`). */
const REQUEST_TIMEOUT_MS = 120_000
/** An engine that works answers a ping at once, even if it is busy. */
const PING_TIMEOUT_MS = 20_000
/** Such a request carries an image, or a cluster's programs. */
const UPLOAD_TIMEOUT_MS = 600_000

type Dial = Dockerode['modem']['dial']
type Request = Parameters<Dial>[0]

/** For a stream, the limit ends when the stream begins. Waiting for the end of a container is left to the caller. */
export function createEngineClient(docker: Dockerode = createDockerClient()): Dockerode {
  const dial: Dial = docker.modem.dial.bind(docker.modem)
  // After one request has run out of time, the clean-up should not take as long again for each of its own.
  let seemsStuck = false
  docker.modem.dial = (request, callback = () => {}) => {
    const path = request.path.split('?')[0]!
    if (path.endsWith('/wait')) return dial(request, callback)
    // An open request would keep this process from ending.
    const cancel = new AbortController()
    const abortSignal = request.abortSignal ?? cancel.signal
    const answer = new Promise<Parameters<typeof callback>>((resolve) => {
      dial({ ...request, abortSignal }, (...result) => resolve(result))
    })
    withinLimit(
      answer,
      seemsStuck ? PING_TIMEOUT_MS : limitOf(request),
      `The request "${request.method} ${path}" got no answer`,
    ).then(
      (result) => {
        seemsStuck = false
        callback(...result)
      },
      (error: Error) => {
        seemsStuck = true
        cancel.abort()
        callback(error, null)
      },
    )
  }
  return docker
}

function limitOf({ path, file }: Request): number {
  if (path.startsWith('/_ping')) return PING_TIMEOUT_MS
  return file ? UPLOAD_TIMEOUT_MS : REQUEST_TIMEOUT_MS
}
