/** The front page: a running cluster, and beside it a welcome that leads to the tour and to the labs. */
import { screenMarkup } from '../cluster/screen-markup.ts'
import { escapeHtml } from '../escape-html.ts'
import type { GuidePage } from './guide-pages.ts'

export function frontPage(pages: readonly GuidePage[]): string {
  const labs = pages.filter((page) => /^lab-\d\.html$/.test(page.file))
  const begin = pages.find((page) => page.source === 'docs/first-hour.md') ?? labs[0]!
  const welcome = `<div class="welcome">
<h1>Build Kubernetes yourself</h1>
<p>This cluster runs in your browser, right now. Click anything to see what it does, and why. Break it, and watch it recover.</p>
<p>In six labs, you write its components in TypeScript. Nothing is installed, and nothing leaves your browser.</p>
<p class="actions onward"><button type="button" class="begin" data-tour="1">Take the five-minute tour</button>
<a href="${begin.file}">${escapeHtml(begin.title)}</a></p>
<ul class="labs">
${labs.map(({ file, title }) => `<li><a href="${file}">${escapeHtml(title)}</a></li>`).join('\n')}
</ul>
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
<div id="own-code" class="actions" hidden><span id="own-files"></span><button type="button" id="stop-cluster">Stop</button></div>`,
  })
  // The welcome and its heading are hidden during the tour.
  return `${screen}<h1 class="skip">A simulated cluster</h1>`
}
