/**
 * A page with the view that needs nothing else: its styles and its script are inside it, and it runs no other script.
 */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { repositoryRoot } from '#kit/repository-root.ts'
import { bundlePage } from '#loading/bundle-page.ts'
import { escapeHtml } from '../escape-html.ts'
import { withFontsInside } from '../style/face.ts'
import type { Recording } from './recording.ts'
import { type ViewParts, viewMarkup } from './view-markup.ts'

interface Page extends ViewParts {
  readonly title: string
  readonly script: URL
  /** For the script, which finds it as JSON in the element `#data`. */
  readonly data?: unknown
  /** Whether the site's fonts are inside it, too. They are left out of pages that people send as files. */
  readonly hasFonts?: boolean
}

const STYLES = [
  '../style/site.css',
  '../panes/page/panes.css',
  './page/picture.css',
  './page/view.css',
  './page/list.css',
]

/** The page's policy would refuse their files, and the browser would log an error for each. */
const FONT_FACES = /@font-face \{[^}]*\}\n/g

const END_OF_TITLE = ' · Brain &amp; Muscle</title>'

export function isPageOfKit(html: string): boolean {
  return html.includes(END_OF_TITLE)
}

export function renderPage({ title, script, data = null, hasFonts, ...parts }: Page): string {
  const code = bundlePage(script)
  const hash = createHash('sha256').update(code).digest('base64')
  const policy = `default-src 'none'; script-src 'sha256-${hash}'; style-src 'unsafe-inline'; font-src data:; connect-src 'self'`
  const styles = STYLES.map((path) => readFileSync(new URL(path, import.meta.url), 'utf8')).join('')
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<meta http-equiv="Content-Security-Policy" content="${policy}">
<title>${escapeHtml(title)}${END_OF_TITLE}
<style>${hasFonts ? withFontsInside(styles, repositoryRoot) : styles.replace(FONT_FACES, '')}</style>
<body class="screen menu">
<header><h1 class="page-title">${escapeHtml(title)}</h1></header>
<div class="columns"><main>
${viewMarkup(parts)}
</main></div>
<script type="application/json" id="data">${JSON.stringify(data).replaceAll('<', '\\u003c')}</script>
<script>${code}</script>
</body>
</html>
`
}

/** A page that plays a recording. In `side`, an element with `data-step` stands for the mark with that number. */
export function renderRecording(title: string, recording: Recording, side: ViewParts['side']): string {
  const bar = `<button type="button" id="back">Back</button>
<button type="button" id="replay">Replay</button>
<button type="button" id="next">Next</button>
<span id="time" role="status"></span>`
  return renderPage({ title, bar, side, data: recording, script: new URL('./page/replay.ts', import.meta.url) })
}
