/** The requests of the customers, above the picture: a bar for each ten seconds, and how many fail now. */
import { html } from '#pages/elements.ts'
import type { RouteState } from '../scenario.ts'

const STYLES: Readonly<Record<string, string>> = { '.': 'none-failed', x: 'some-failed', X: 'all-failed' }

export function drawTraffic(routes: readonly RouteState[]): HTMLElement[] {
  return routes.map(({ route, sent, failed, error, history }) =>
    html(
      'span',
      { class: 'route', title: error ?? 'The last five minutes' },
      html('span', { 'aria-hidden': 'true' }, ...[...history].map((slot) => html('i', { class: STYLES[slot]! }))),
      html('b', { class: failed > 0 ? 'failing' : '' }, `${route}: ${failed} of ${sent} fail`),
    ),
  )
}
