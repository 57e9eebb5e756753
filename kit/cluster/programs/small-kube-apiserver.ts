/** Process entry: the small API server of step 2.19, behind the HTTPS server of the big one. */
import { readFileSync } from 'node:fs'
import { documentPath } from '#apiserver/given/documents/documents.ts'
import { forwarding } from '#apiserver/given/extensions/forwarding/extension.ts'
import { sendOpenApi } from '#apiserver/given/extensions/openapi/extension.ts'
import { protobuf } from '#apiserver/given/extensions/protobuf/extension.ts'
import { startHttpServer } from '#apiserver/given/http/http-server.ts'
import { apiServerInCluster } from '#apiserver/given/small/in-cluster.ts'
import { SMALL_KINDS as kinds } from '#apiserver/given/small/kinds.ts'
import { serverOf } from '#apiserver/given/small/server-of.ts'
import { connectToMembers, untilAnswering } from '#apiserver/given/small/store-client.ts'
import { startApiServer } from '#apiserver/small-api-server.ts'
import { StatusError } from '#kit/api/status-error.ts'
import type { RequestHandler } from '#kit/contracts/apiserver.ts'
import { systemClock as clock } from '#kit/contracts/clock.ts'
import { systemEntropy } from '#kit/contracts/entropy.ts'
import { createLog } from '#kit/contracts/log.ts'
import { connectToMember } from '../small/store-protocol.ts'
import { REQUIRED, runAsProgram, type StartProgram } from './program.ts'
import { endAtAnyError, parseSmallFlags } from './small-program.ts'

const FULL_CLUSTER_ADVICE =
  'For the full cluster, with your small components of labs 3 to 6, run "npm start -- --small 3,4,5,6 --mine 3,4,5,6"'

export const start: StartProgram = async (argv) => {
  const flags = parseSmallFlags(argv, 'small-kube-apiserver', 'Serves the objects of the small cluster.', {
    'etcd-servers <urls>': ['members of the small etcd, separated by commas', REQUIRED],
    'etcd-cafile <path>': ['CA certificate of etcd', REQUIRED],
    'etcd-certfile <path>': ['client certificate for etcd', REQUIRED],
    'etcd-keyfile <path>': ['its private key', REQUIRED],
    'bind-address <ips>': ['addresses to listen on, separated by commas', '127.0.0.1'],
    'secure-port <port>': ['port to listen on', '6443'],
    'tls-cert-file <path>': ['server certificate', REQUIRED],
    'tls-private-key-file <path>': ['its private key', REQUIRED],
    'client-ca-file <path>': ['CA certificate for client certificates. Whoever has one may do everything', REQUIRED],
    'kubelet-certificate-authority <path>': 'CA certificate of the kubelets, which serve the logs of pods',
    'kubelet-client-certificate <path>': 'client certificate for kubelets',
    'kubelet-client-key <path>': 'its private key',
  })
  const log = createLog('kube-apiserver')
  endAtAnyError(log)
  const etcdTls = { certFile: flags.etcdCertfile, keyFile: flags.etcdKeyfile, caFile: flags.etcdCafile }
  const store = connectToMembers(
    flags.etcdServers.split(',').map((url) => connectToMember(url, etcdTls)),
    clock,
  )
  await untilAnswering(store, clock, log)
  const api = startApiServer(serverOf(store, clock, systemEntropy))
  const read = (path: string | undefined) => (path ? readFileSync(path, 'utf8') : undefined)
  const kubeletTls = {
    certificateAuthority: read(flags.kubeletCertificateAuthority),
    clientCertificate: read(flags.kubeletClientCertificate),
    clientPrivateKey: read(flags.kubeletClientKey),
  }
  const server = await startHttpServer({
    kinds,
    log,
    handle: forCertificateHolders(apiServerInCluster(api, clock, log, FULL_CLUSTER_ADVICE)),
    extensions: [protobuf, forwarding(kubeletTls)],
    bindAddresses: flags.bindAddress.split(','),
    port: Number(flags.securePort),
    tls: {
      certificate: readFileSync(flags.tlsCertFile, 'utf8'),
      privateKey: readFileSync(flags.tlsPrivateKeyFile, 'utf8'),
      clientCertificateAuthority: readFileSync(flags.clientCaFile, 'utf8'),
    },
    storeAnswers: () => store.list('/health').then(Boolean, () => false),
  })
  log.info(`serving on port ${server.port}`)
  return server
}

function forCertificateHolders(handle: RequestHandler): RequestHandler {
  return async (request) => {
    if (!request.credentials.certificate) {
      return {
        kind: 'object',
        code: 401,
        object: { ...new StatusError(401, 'Unauthorized', 'Unauthorized').toStatus() },
      }
    }
    if (!request.path.startsWith('/openapi/') || request.method !== 'GET') return handle(request)
    return { kind: 'document', send: (exchange) => sendOpenApi(exchange, request, documentPath(request.path), kinds) }
  }
}

runAsProgram(import.meta.url, 'kube-apiserver', start)
