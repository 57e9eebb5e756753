/**
 * Recorded pods that the tests of our kubelet skip, with the reasons. A pod also belongs here if it has the recorded status only in
 * passing, before its first probe, for example: a busy kubelet may never report that status.
 */

const NO_FILES = 'fake containers have no files'
const NO_PORTS = 'fake containers have no address'
const NO_SUCH_SCRIPT = 'the fake runtime does not know a command of this script'
const NO_MEMORY = 'fake containers use no memory'
const LATER = 'what the user changed later is not done again'
const NOT_ADMITTED = 'a pod that names its node itself is not compared with what the node has'

export const NOT_COMPARED: Readonly<Record<string, string>> = {
  'cmd-not-executable-never': NO_FILES,
  'workingdir-created': NO_SUCH_SCRIPT,
  'image-without-command': NO_FILES,
  'entry-default': NO_FILES,
  'entry-command': NO_FILES,
  'entry-command-args': NO_FILES,
  'image-invalid-name': 'the fake runtime does not check names of images',
  'image-fixed-by-patch': LATER,
  'env-configmap-missing': LATER,
  'configmap-secret-volumes': 'the simulated API server issues no tokens',
  'sidecar-with-job': NO_SUCH_SCRIPT,
  'probe-readiness-exec-late': NO_FILES,
  'probe-startup-exec-late': NO_FILES,
  'probe-startup-failing': NO_FILES,
  'probe-readiness-http-404': NO_PORTS,
  'probe-readiness-grpc-refused': NO_PORTS,
  'probes-all-http-ok': NO_PORTS,
  'probe-readiness-tcp-late': NO_PORTS,
  'probe-http-headers-sent': NO_PORTS,
  'probe-liveness-http-500': NO_PORTS,
  'probe-liveness-tcp-refused': NO_PORTS,
  'probe-liveness-exec-failing': NO_SUCH_SCRIPT,
  'hook-poststart-http-refused': NO_PORTS,
  'oom-never': NO_MEMORY,
  'oom-always': NO_MEMORY,
  'outofcpu-direct': NOT_ADMITTED,
  'outofmemory-direct': NOT_ADMITTED,
  'nodeaffinity-direct': NOT_ADMITTED,
  'runtimeclass-unknown-handler': 'our kubelet runs every pod with the default handler',
  unschedulable: 'the scheduler decides this',
  'evicted-ephemeral-storage': 'what a container writes into its own file system is not measured',
  'sec-runasnonroot-numeric-image': NO_FILES,
  'termmsg-fallback': NO_SUCH_SCRIPT,
  'stdin-once': 'nobody sends input',
  'kubectl-run-stdin': 'the recording has no manifest',
  'static-pod': 'it comes from a file: see tests/kubelet/static-pods.wire.test.ts',
}
