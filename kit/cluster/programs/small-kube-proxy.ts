/** Process entry: the small proxy of step 6.14. */

import { runComponent } from '#kit/contracts/component-end.ts'
import { createDockerClient } from '#kubelet/given/docker/docker-client.ts'
import { MemoryIptables } from '#proxy/given/memory-iptables.ts'
import { simulatedIptables } from '#proxy/given/small/simulated-iptables.ts'
import { runProxy } from '#proxy/small-proxy.ts'
import { createNodeIptables } from '../network/node-iptables.ts'
import { REQUIRED, runAsProgram, type StartProgram } from './program.ts'
import { parseSmallFlags, startSmall } from './small-program.ts'

export const start: StartProgram = async (argv) => {
  const flags = parseSmallFlags(argv, 'small-kube-proxy', 'Updates the network rules of a node for Services.', {
    'kubeconfig <path>': ['kubeconfig for the API server', REQUIRED],
    'hostname-override <name>': ["the node's name", REQUIRED],
    'node-container <name>': 'container whose network namespace gets the rules; without it, they are only logged',
  })
  return startSmall(`kube-proxy ${flags.hostnameOverride}`, flags.kubeconfig, (context) => {
    let logged = ''
    const memory = new MemoryIptables((text) => {
      if (text !== logged) context.log.info(`rules, not applied because there is no --node-container:\n${text}`)
      logged = text
      memory.applied.length = 0
    })
    const node = flags.nodeContainer
      ? createNodeIptables(createDockerClient(), flags.nodeContainer)
      : simulatedIptables(memory)
    return runComponent(runProxy, context, { save: () => node.save(), restore: (text) => node.restore(text) })
  })
}

runAsProgram(import.meta.url, 'kube-proxy', start)
