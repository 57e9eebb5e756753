/** What the terminal of `npm start` does for `--mine` and `--watch`. */

import type { StartedComponents } from '#cluster/boot/boot-options.ts'
import { clusterDirectory } from '#cluster/data/cluster-directory.ts'
import { parseMine } from '#loading/component-sources.ts'
import type { UpFlags } from '../cluster-options.ts'
import { CodeLoader } from './code-loader.ts'
import { followOwnCode } from './follow-logs.ts'
import { watchPodCount } from './pod-limit.ts'
import { watchSaves } from './watch-saves.ts'

const FOLLOW_EVERY_MS = 100
/** Clears the line in which the boot shows its progress. */
const CLEAR_LINE = process.stdout.isTTY ? '\r\u001b[K' : ''

/** It begins before the cluster is ready, because the learner's code may be what holds the start up. */
export function showOwnCode(flags: UpFlags): (started: StartedComponents) => void {
  const { name, watch = false, runtime } = flags
  const directory = clusterDirectory(name)
  return (started) => {
    const loader = watch ? new CodeLoader(directory, flags, started) : undefined
    if (loader) {
      const labs = [...new Set(parseMine(flags.mine))].map((lab) => watchSaves(lab, name, loader, started))
      started.controlSocket?.onLoadRequest(() => {
        for (const lab of labs) lab.loadAnyway()
      })
      watchPodCount(directory.kubeconfig, runtime === 'docker', started.stopping)
    }
    const write = watch ? console.log : console.error
    const components = () => started.supervisor.state().components
    const showNews = followOwnCode(directory, components, watch, (message) => write(CLEAR_LINE + message))
    const timer = setInterval(() => loader?.isRestarting || showNews(), FOLLOW_EVERY_MS)
    started.stopping.addEventListener('abort', () => clearInterval(timer))
  }
}
