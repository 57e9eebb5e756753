/** Finds a pod in what a cluster has recorded, and tells its journey. */

import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { startCommand } from '#cluster/processes/start-command.ts'
import { readRecording } from './read-spans.ts'
import { type Story, storyOf } from './story.ts'

/** Also of a pod that is gone, and of a cluster that has stopped. Throws if there is nothing to tell. */
export function journeyOf(directory: ClusterDirectory, namespace: string, name: string): Story {
  const recording = readRecording(directory.traces)
  if (!recording)
    throw new Error(
      `This cluster records nothing. Stop it, start it with "${startCommand(directory, ['--trace'])}", and create the pod again.`,
    )
  const uid = recording.uidAt(`/registry/pods/${namespace}/${name}`)
  if (!uid) throw new Error(`Nothing was recorded about a pod ${name} in the namespace ${namespace}.`)
  return storyOf(uid, recording)
}
