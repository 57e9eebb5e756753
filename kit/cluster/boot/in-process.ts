/**
 * The same components with the same flags, all in this process: for tests, and for debugging all components together.
 *
 * Components cannot be killed one by one here, and are not restarted.
 */
import type { RunningComponent } from '#kit/contracts/running-component.ts'
import type { Component, Program } from '../components/components.ts'
import { start as cloudControllerManager } from '../programs/cloud-controller-manager.ts'
import { start as clusterDns } from '../programs/cluster-dns.ts'
import { start as etcd } from '../programs/etcd.ts'
import { start as kubeApiserver } from '../programs/kube-apiserver.ts'
import { start as kubeControllerManager } from '../programs/kube-controller-manager.ts'
import { start as kubeProxy } from '../programs/kube-proxy.ts'
import { start as kubeScheduler } from '../programs/kube-scheduler.ts'
import { start as kubelet } from '../programs/kubelet.ts'
import type { StartProgram } from '../programs/program.ts'

/** A container runtime is missing, because --in-process is refused with one. */
const START: Readonly<Partial<Record<Program, StartProgram>>> = {
  etcd,
  'kube-apiserver': kubeApiserver,
  'kube-scheduler': kubeScheduler,
  'kube-controller-manager': kubeControllerManager,
  'cloud-controller-manager': cloudControllerManager,
  kubelet,
  'kube-proxy': kubeProxy,
  'cluster-dns': clusterDns,
}

/** Starts all at once; each waits for what it needs by itself. Stopping goes the other way round. */
export async function startInProcess(components: readonly Component[]): Promise<RunningComponent> {
  const running = await Promise.all(components.map(({ program, args }) => START[program]!(args)))
  return {
    async stop() {
      for (const component of running.reverse()) await component.stop()
    },
  }
}
