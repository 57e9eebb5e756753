import { expect, it } from 'vitest'
import { createMentionLinker, termsOf } from './mentions.ts'

const GLOSSARY = `## Kubernetes terms
| **pod** | Containers. |
| **Service** | An address. |
| **Lease** | A lock. |
| **watch** | A request. |
| **watch cache** | A memory. |
## Other words
| **stub** | A file. |`

it.each([
  ['As in step 1.1.', ['step 1.1']],
  ['Steps 4.2, 4.3 and 4.10 of lab 4', ['4.2', '4.3', '4.10', 'lab 4']],
  ['an informer (4.1)', ['4.1']],
  ['in 1.5 s, of 2.5 CPUs, from 1.2.3.4, with etcd 3.5', []],
  ['Pods, and another pod', ['Pods']],
  ['a service, a stub, pod-1 and a Service', ['Service']],
  ['pod files', []],
  ['Lease reads, and a pod reads', ['pod']],
  ['the watch cache serves watches', ['watch cache', 'watches']],
])('links in "%s": %j', (text, linked) => {
  const html = createMentionLinker(termsOf(GLOSSARY), (id) => `read-${id}.html`).link(text)
  expect(html.match(/[^>]+(?=<\/a>)/g) ?? []).toEqual(linked)
})
