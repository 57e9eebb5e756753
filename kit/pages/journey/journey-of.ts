/** Finds a pod in what a cluster has recorded, and tells its journey. */

import type { ClusterDirectory } from '#cluster/data/cluster-directory.ts'
import { recordedStart, startCommand } from '#cluster/processes/start-command.ts'
import { hasSmallData } from '#cluster/small/small-cluster.ts'
import { readRecording } from './read-spans.ts'
import { type Story, storyOf } from './story.ts'

/** Also of a pod that is gone, and of a cluster that has stopped. Throws if there is nothing to tell. */
export function journeyOf(directory: ClusterDirectory, namespace: string, name: string): Story {
  const recording = readRecording(directory.traces)
  const uid = recording?.uidAt(`/registry/pods/${namespace}/${name}`)
  if (!recording || !uid) {
    const nothing = `Nothing was recorded about a pod ${name} in the namespace ${namespace}.`
    throw new Error(whyNoJourneys(directory) ?? `${nothing} A pod has a journey if it was created under --trace.`)
  }
  return storyOf(uid, recording)
}

/** Returns advice if the cluster's latest start records nothing. The traces of an earlier start do not count. */
export function whyNoJourneys(directory: ClusterDirectory): string | undefined {
  if (hasSmallData(directory)) return 'The small components record no journeys of pods.'
  if (recordedStart(directory).flags.includes('--trace')) return undefined
  const start = startCommand(directory, ['--trace'])
  return `This cluster records nothing. For a pod's journey, stop it, start it with "${start}", and create the pod again.`
}
