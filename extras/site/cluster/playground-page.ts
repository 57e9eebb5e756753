/** The playground: a running cluster, and beside it a welcome that leads to the tour. */
import { screenMarkup } from './screen-markup.ts'

export function playgroundPage(): string {
  const welcome = `<div class="welcome">
<h1>The playground</h1>
<p>This cluster runs in your browser, right now. Click anything to see what it does, and why.</p>
<p>Break it, and watch it recover. Wind it back, or talk to it with kubectl. Nothing leaves your browser.</p>
<p class="actions onward"><button type="button" class="begin" data-tour="1">Take the five-minute tour</button>
<a href="index.html">Build one yourself</a></p>
</div>`
  const screen = screenMarkup({
    script: 'live-cluster.js',
    side: { label: 'Tour', html: welcome },
    controls: `<button type="button" id="start-tour">Tour</button>
<button type="button" id="break-it">Break it</button>
<button type="button" id="new-cluster">New cluster</button>`,
    timelineControls: `<label>Size <select id="size">
<option value="full">Full</option><option value="small">Small</option></select></label>
<label>Code <select id="whose-code">
<option value="solutions">Solutions</option><option value="mine">Mine</option></select></label>
<button type="button" id="share">Copy a link to this moment</button>
<span id="shared" role="status"></span>`,
    terminalControls:
      '<select id="manifests" aria-label="Apply an example"><option value="">Apply an example</option></select>',
    notices: `<div id="linked" role="status"></div>
<div id="own-code" class="actions" hidden><span id="own-files"></span>
<button type="button" id="stop-cluster">Stop</button></div>`,
  })
  // The welcome and its heading are hidden during the tour.
  return `${screen}<h1 class="skip">A simulated cluster</h1>`
}
