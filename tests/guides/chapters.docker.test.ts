/**
 * The chapters without a task, and the epilogue. The patterns keep what the text says about an output that varies.
 *
 * @module-tag slow
 * @module-tag own-process
 * @module-tag early
 */
import { expect, it } from 'vitest'
import { BOOK_CHAPTERS } from '#course/guides/book-chapters.ts'
import { sample } from '#testing/sampling.ts'
import { describeWith } from '#testing/tools.ts'
import { type Patterns, typeChapter } from './chapter-commands.ts'

const NAMESPACES = /^net:\[\d+\]\npid:\[\d+\]\nmnt:\[\d+\]$/
const ANY_POD_ANSWERS = /^Socks & Co. version 1, served by shop-[12]$/
const TEST_LIMIT_MS = 15 * 60_000

const PATTERNS: Readonly<Record<string, Patterns>> = {
  '02-apiserver/kubectl': {
    'config view':
      /server: https:.*cluster: brain-and-muscle-book\n +user: anna\n.*current-context: anna\n.*anna\.key$/s,
    'auth whoami': /\nUsername +anna\nGroups +\[shop-team system:authenticated\]$/,
    '--user=expired': /^error: You must be logged in to the server \(.*\)$/,
    // Older versions of kubectl have another format for their log.
    '-v=6':
      /GET.*\/apis\/apps\/v1\/namespaces\/socks\/deployments\/blog.*404 Not Found.*\n.*POST.*\/deployments\?.*201 Created/,
    'get pods -l': /^NAME +READY +STATUS +RESTARTS +AGE\nblog-\S+ +1\/1 +Running +0 +\w+$/,
    'blog -o yaml':
      /last-applied.*generation: 1\n.*uid: .*\nspec:.*replicas: 1\n.*\nstatus:.*observedGeneration: 1\n +readyReplicas: 1\n.*terminatingReplicas: 0\n/s,
  },
  '05-kubelet/containers': {
    '-- ps': [/ 1 sh -c .*\n +\d+ .*node \/shop.*\n +\d+ ps /, / 1 (\{.*\} )?node \/shop.*\n +\d+ ps /],
    'docker top': /\n\d{2,} +sh -c .*\n\d+ +node \/shop\S+$/,
    'docker history': /^[\d.]+kB\n[\d.]+MB$/,
    'docker ps': /^(\S+(demo|shop):1\n){2}\S+pause:1$/,
    $LOOK: [NAMESPACES, NAMESPACES],
    // A busy machine can make each of them longer, so only the lower bound is checked.
    'time kubectl': [/real\s+(0m(29|[3-5]\d)|[1-9]m)/, /deleted.*\s+real/],
  },
  '05-kubelet/limits': {
    'cpu.weight':
      /^cpu.weight:\d+\ncpu.max:25000 100000\nmemory.max:134217728$|shares:102\n.*_us:25000\n.*_bytes:134217728$/,
    'render-pages': /^(100 ms of work took ([2-9]\d\d|\d{4,}) ms\n?){3}$/,
    // On a busy machine, the container may never get its whole quota.
    nr_throttled: /^nr_periods [1-9]\d*\nnr_throttled \d+$/,
  },
  '05-kubelet/settings': {
    'readlink /settings/..data': /^\.\.\w+$/,
    $FIND: /etcd-1\/wal\/.*\.wal/,
  },
  '05-kubelet/storage': {
    'get pvc data-db-0': /\nBound +pvc-/,
    cordon: [/^node\/node-\d cordoned$/, /^node\/node-\d uncordoned$/],
  },
  '06-kube-proxy/network': {
    'custom-columns': /\nshop-1 +(\S+)\.1\.\d+ +\1\.0\.11\nshop-2 +\1\.2\.\d+ +\1\.0\.12$/,
    'ip route |': [/^default via \S+\.0\.11 dev eth0$/, /^(\S+)\.2\.0\/24 via \1\.0\.12 dev eth0$/],
    traceroute: /\n 1 +\S+\.0\.11 .*\n 2 +\S+\.0\.12 .*\n 3 +\S+\.2\.\d+ .*$/,
    $VISIT: [/^.* shop-1\n.* shop-2$/, /^.* shop-1\n.* timed out$/],
    // The chapter says that some kernels do not offer this file.
    nf_conntrack: /^src=\S+ dst=(\S+) \S+ dport=30090\nsrc=\S+\.2\.\d+ dst=\1 sport=8080 |No such file/,
  },
  '06-kube-proxy/dns': {
    'resolv.conf':
      /^search default.svc.cluster.local svc.cluster.local cluster.local.*\nnameserver 10.96.0.10\noptions ndots:5$/,
    nslookup: [
      /Name:.*\nAddress: 10\.96\.[\d.]+$/,
      /shop\.blog\.svc\.cluster\.local: NXDOMAIN/,
      /(\nName:.*\nAddress: \S+\.[12]\.\d+){2}$/,
    ],
    wget: ANY_POD_ANSWERS,
    // The search list of the machine can add to the eight.
    'count-queries': /^2 queries.*\n4 queries.*\n(8|\d\d) queries.*\n2 queries.*$/,
  },
  'running/releases': {
    'logs customer': [/\d+ ECONNREFUSED\n.*\d+ OK$/s, /^ *\d+ OK$/],
  },
  epilogue: {
    'kubectl get pods': /connection .*refused/,
    wget: ANY_POD_ANSWERS,
    'docker kill': /^k8s_shop_shop-2_/,
    'docker ps': /^Up .*\nExited \(137\)/,
    'get pod shop-1 shop-2': /\nshop-1 +1\/1 +Running +0 .*\nshop-2 +1\/1 +Running +1 /,
    'kube-apiserver': [/^kube-apiserver is stopped\./, /^Started kube-apiserver\./],
  },
}

it('knows each chapter without a task', () => {
  const chapters = Object.entries(BOOK_CHAPTERS).flatMap(([lab, ofLab]) =>
    ofLab.filter(({ question }) => question === undefined).map(({ id }) => `${lab}/${id}`),
  )
  const withCommands = chapters.filter((chapter) => chapter !== '01-etcd-raft/write')
  expect(Object.keys(PATTERNS)).toEqual([...withCommands, 'running/releases', 'epilogue'])
})

describeWith(['docker', 'kubectl'], 'the commands in a chapter print what it shows', () => {
  const sampledChapters = sample(Object.keys(PATTERNS), { of: 'chapters', only: ['02-apiserver/kubectl'] })
  it.each(sampledChapters)('%s', { timeout: TEST_LIMIT_MS }, async (chapter) => {
    const printed = await typeChapter(`labs/${chapter}.md`, PATTERNS[chapter]!)
    if (chapter !== '05-kubelet/containers') return
    const countNamespaces = (type: string) => new Set(printed.match(new RegExp(`^${type}:.*`, 'gm'))).size
    expect(['net', 'pid', 'mnt'].map(countNamespaces)).toEqual([1, 2, 2])
    // With `exec`, the deletion does not wait for the 30 seconds of the grace period.
    const times = [...printed.matchAll(/real\s+(\d+)m(\d+)/g)]
    const [withShell, withExec] = times.map(([, minutes, seconds]) => 60 * Number(minutes) + Number(seconds))
    expect(withExec).toBeLessThan(withShell! - 5)
  })
})
