/** The page of each incident. */
import { needsCode, WHY_NO_CODE } from '#incidents/components/bug.ts'
import { hasBugs } from '#incidents/components/read-bug.ts'
import type { Incident } from '#incidents/incident.ts'
import { kitVersion } from '#incidents/kit-version.ts'
import { INCIDENTS } from '#incidents/list.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { screenMarkup } from '../cluster/screen-markup.ts'
import { lazy } from '../course-data/recipes.ts'

export interface IncidentPage {
  readonly file: string
  readonly title: string
  readonly chapter: string
  /** The incident's id. The table of contents marks it when it is solved. */
  readonly incident: string
  readonly html: () => string
  readonly isScreen: boolean
}

const MANIFEST_PANE = '<section id="manifest-pane" class="pane" aria-label="Manifest" style="--share:35"></section>'

export function incidentPages(root: string): IncidentPage[] {
  const version = lazy(() => kitVersion(root))
  return INCIDENTS.map((incident, at) => {
    const title = `${at + 1}. ${incident.title}`
    const isScreen = !needsCode(incident) || hasBugs(root)
    const html = () =>
      isScreen
        ? screenOf(incident, at + 1, nextOf(at, root), version())
        : `<article><h1>${escapeHtml(title)}</h1><p>${WHY_NO_CODE}</p></article>`
    return { file: `incident-${at + 1}.html`, title, chapter: 'Incidents', incident: incident.id, html, isScreen }
  })
}

/** Where a guide names the command that starts an incident, the site links its page, and marks it once it is solved. */
export function linkIncidents(html: string): string {
  return html.replace(/<code>npm run incident (\d+)<\/code>/g, (command, number: string) => {
    const id = INCIDENTS[Number(number) - 1]?.id
    return `<a href="incident-${number}.html" data-incident="${id}" title="Open it in the browser">${command}</a>`
  })
}

/** A link to the incident after the one at this index. After the last one, it leads to the list. */
function nextOf(at: number, root: string): string {
  const next = INCIDENTS[at + 1]
  if (!next || (needsCode(next) && !hasBugs(root))) return '<a href="map.html#incidents">All incidents</a>'
  return `<a href="incident-${at + 2}.html">Next incident: ${escapeHtml(next.title)}</a>`
}

function screenOf(incident: Incident, number: number, nextLink: string, version: string): string {
  const { id, kind, title, minutes } = incident
  const html = `<div id="incident" data-id="${id}" data-kind="${kind}" data-kit-version="${version}">
<p class="progress">Incident ${number} · about ${minutes} minutes ·
<a href="incidents.html#finding-faults">Finding faults</a></p>
<h1>${escapeHtml(title)}</h1>
<div id="report"><p>The incident is starting …</p></div>
<div id="hints" aria-live="polite"></div>
<div id="verdict" role="status"></div>
<template id="next-incident"><p>${nextLink}</p></template>
<div id="debrief"></div>
<details id="more"><summary>Seed, hand-in and debrief</summary>
<form id="seed-form" class="actions">
<label for="seed">Seed</label><input id="seed" size="14" required autocomplete="off">
<button>Start with it</button></form>
<p class="facts">A number or a word, such as your id in a course. It chooses the cause and the names.</p>
<p class="actions">
<button type="button" id="download">Download the hand-in</button>
<button type="button" id="give-up">Give up, and show the debrief</button>
</p>
</details>
<p class="actions onward">
<button type="button" id="check" class="begin">Check</button>
<button type="button" id="hint">Hint</button>
${needsCode(incident) ? '<button type="button" id="open-code">Code</button>' : ''}
<button type="button" id="reset">Start again</button>
</p>
</div>`
  return screenMarkup({
    side: { label: 'Incident', html },
    script: 'incident.js',
    isBelowWide: true,
    between: kind === 'ticket' ? MANIFEST_PANE : '',
    controls: '<span id="traffic" role="group" aria-label="Requests of the customers"></span>',
  })
}
