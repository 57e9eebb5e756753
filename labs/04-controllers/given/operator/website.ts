/** The kind Website, and all that its operator is handed. Given. */
import type { ObjectMeta, PodSpec } from '#kit/api/objects.ts'
import { customResource } from '#kit/api/resources.ts'
import type { ApiClient } from '#kit/contracts/api-client.ts'
import type { Clock } from '#kit/contracts/clock.ts'
import type { Log } from '#kit/contracts/log.ts'

/**
 * For the client and for informers: the group `example.com`, the version `v1`, the plural `websites`, in namespaces.
 */
export const WEBSITES = customResource('example.com/v1', 'Website')

export interface Website {
  readonly metadata?: ObjectMeta
  readonly spec: {
    /** The page. Required. */
    readonly html: string
    /** The number of web servers: 0 or more. Default: 1. */
    readonly replicas: number
  }
  readonly status?: {
    /** The `metadata.generation` of the newest spec that the operator has written into the children. */
    readonly observedGeneration?: number
    /** As in the status of the Deployment. */
    readonly readyReplicas?: number
  }
}

export interface OperatorContext {
  readonly client: ApiClient
  readonly dns: DnsProvider
  /** Take all time from here, and none from `setTimeout` or `Date`: tests run on simulated time. */
  readonly clock: Clock
  readonly log: Log
}

/** A service outside the cluster, which knows nothing about Kubernetes. Each call can fail. */
export interface DnsProvider {
  /** All records of this host. The answer is never out of date. */
  find(host: string): Promise<DnsRecord[]>
  /** Adds a record with a new id, even if an equal record exists. */
  create(host: string, address: string): Promise<DnsRecord>
  /** Does nothing if there is no such record. */
  delete(id: string): Promise<void>
}

export interface DnsRecord {
  readonly id: string
  readonly host: string
  readonly address: string
}

/** The host of a Website: "shop.default.example.com". */
export function hostOf({ metadata }: Pick<Website, 'metadata'>): string {
  return `${metadata?.name}.${metadata?.namespace}.example.com`
}

/**
 * For `node -e`, which needs no imports. It reads the page for each visitor, so a changed ConfigMap needs no new pods.
 * Without the last line, it would end only after 30 seconds.
 */
const WEB_SERVER = `
  const answer = (_request, response) => {
    response.setHeader('Content-Type', 'text/html')
    response.end(fs.readFileSync('/site/index.html'))
  }
  http.createServer(answer).listen(8080)
  process.once('SIGTERM', () => process.exit())
`

/** The spec of a pod that serves the key `index.html` of this ConfigMap, on port 8080, which has the name `http`. */
export function webServer(configMap: string): PodSpec {
  return {
    containers: [
      {
        name: 'web',
        image: 'brain-and-muscle/demo:1',
        command: ['node', '-e', WEB_SERVER],
        ports: [{ name: 'http', containerPort: 8080 }],
        volumeMounts: [{ name: 'page', mountPath: '/site' }],
      },
    ],
    volumes: [{ name: 'page', configMap: { name: configMap } }],
  }
}
