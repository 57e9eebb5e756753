/** The panes around the picture, as a page has them before `page/view.ts` runs. All parts are HTML. */

export interface ViewParts {
  /** Above the picture. */
  readonly bar: string
  readonly timelineBar?: string
  /** The tab beside "Explanation". */
  readonly side: { readonly label: string; readonly html: string }
  /** Above the tabs, after the problems. */
  readonly notices?: string
  /** A pane under the tabs. */
  readonly below?: string
  /** That pane gets the wide place under the picture, and the timeline goes under the tabs. */
  readonly isBelowWide?: boolean
  /** A pane as a third column, between the picture and the tabs. */
  readonly between?: string
}

/** The shares of the panes, for each of the three layouts. */
const SHARES = {
  plain: { left: 63, picture: 69, timeline: 31, right: 37 },
  belowWide: { left: 63, picture: 57, timeline: 20, right: 37 },
  threeColumns: { left: 48, picture: 42, timeline: 9, right: 44 },
}

export function viewMarkup(parts: ViewParts): string {
  const { bar, timelineBar = '', side, notices = '', below = '', isBelowWide, between = '' } = parts
  const shares = SHARES[between ? 'threeColumns' : isBelowWide ? 'belowWide' : 'plain']
  const timeline = `<section class="pane" aria-label="Timeline" style="--share:${shares.timeline}">
<div class="bar"><h2>Timeline</h2>${timelineBar}</div>
<div id="timeline"></div>
</section>`
  return `<div id="cluster" class="panes split">
<div class="split down" style="--share:${shares.left}">
<section class="pane" aria-label="Picture" data-stays style="--share:${shares.picture}">
<div class="bar">${bar}</div>
<div id="picture"><noscript>The picture needs JavaScript. The text does not.</noscript></div>
</section>
${isBelowWide ? below : timeline}
</div>${between}
<div class="split down" style="--share:${shares.right}">
<section class="pane" aria-label="Details" style="--share:62">
<div id="notices"><div id="problem" role="alert"></div>${notices}</div>
<div id="side" class="reading" aria-label="${side.label}" role="group" tabindex="0">${side.html}</div>
<div id="explanation" class="reading behind" aria-label="Explanation" role="group" tabindex="0"></div>
</section>
${isBelowWide ? timeline : below}
</div>
</div>`
}
