/** The panes of the cluster's screen, as the page has them before `page/screen.ts` runs. */
import { type ViewParts, viewMarkup } from '#pages/picture/view-markup.ts'

export interface ScreenParts extends Pick<ViewParts, 'side' | 'notices' | 'isBelowWide' | 'between'> {
  /** The name of the page's script. */
  readonly script: string
  /** HTML for the right end of the bar above the picture, of the timeline's bar, and of the terminal's. */
  readonly controls?: string
  readonly timelineControls?: string
  readonly terminalControls?: string
}

const SPEEDS = [1, 10, 60]

export function screenMarkup(parts: ScreenParts): string {
  const { script, controls = '', timelineControls = '', terminalControls = '' } = parts
  const speeds = SPEEDS.map(
    (speed) => `<button type="button" data-speed="${speed}" aria-pressed="${speed === 1}">${speed}×</button>`,
  )
  const bar = `<button type="button" id="back" title="Go back by one write">Back</button>
<button type="button" id="pause">Pause</button>
<button type="button" id="next-write">Next write</button>
<span class="speeds" role="group" aria-label="Speed">${speeds.join('')}</span>
<span id="time" role="timer" aria-label="Time of the cluster"></span>
${controls}`
  const below = `<section class="pane" aria-label="Terminal" style="--share:38">
<div class="bar"><h2>Terminal</h2>${terminalControls}</div>
<div id="terminal"></div>
</section>`
  return `${viewMarkup({ ...parts, bar, timelineBar: timelineControls, below })}
<script src="${script}" defer></script>
`
}
