/** What a customer sees in their browser: the page of the shop, or why it does not come. */

import { describeFailure } from '#lessons/shop/customers.ts'
import type { PodView } from '#lessons/shop/view.ts'
import { html, svg } from '#pages/elements.ts'
import type { Sample } from '#shop/traffic.ts'

const SOCK = 'M32 12h22v32l15 10-9 13-28-17z'

export function drawStorefront(visit: Sample | undefined, pods: readonly PodView[]): HTMLElement {
  const pod = pods.find(({ name }) => name === visit?.pod)
  const isServed = visit?.ok === true
  const address = html('p', { class: 'address' }, 'http://shop')
  const attributes = { class: 'storefront', 'data-version': isServed ? (pod?.version ?? '') : '' }
  return html(
    'div',
    attributes,
    address,
    isServed ? shopPage(visit.pod ?? '', pod?.version) : errorPage(visit && describeFailure(visit)),
  )
}

function shopPage(pod: string, version = ''): HTMLElement {
  const sock = () => svg('svg', { viewBox: '0 0 92 76', 'aria-hidden': 'true' }, svg('path', { d: SOCK }))
  return html(
    'div',
    {},
    html('b', {}, 'Socks & Co.'),
    html('div', { class: 'socks' }, sock(), sock()),
    html('span', { class: 'buy' }, 'Buy'),
    html('p', {}, `version ${version}, served by`, html('code', {}, pod)),
  )
}

function errorPage(failure = 'no customer has come yet'): HTMLElement {
  const reason = `${failure[0]!.toUpperCase()}${failure.slice(1)}.`
  return html('div', { class: 'closed' }, html('b', {}, 'This page is not working'), html('p', {}, reason))
}
