/** A recorded run as one self-contained page, which needs no server and no network. */

import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname } from 'node:path'
import type { RaftTrace } from '#simulators/raft-trace.ts'
import { escapeHtml } from '../escape-html.ts'
import { viewCode, viewStyle } from './trace-view-files.ts'

/** Writes the page, and creates its directory. */
export function writeTracePage(trace: RaftTrace, path: string): void {
  mkdirSync(dirname(path), { recursive: true })
  writeFileSync(path, renderTracePage(trace))
}

export function renderTracePage(trace: RaftTrace): string {
  const { title, seed, replay, failure } = trace
  const cause = failure?.cause ? `\n<span id="cause">Why: ${escapeHtml(failure.cause.sentence)}</span>` : ''
  const broken = failure
    ? `<div class="broken" id="broken"><strong>${escapeHtml(failure.rule)}</strong>\n` +
      `${escapeHtml(failure.message)}${cause}</div>`
    : ''
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${escapeHtml(title)}, seed ${seed}</title>
<style>${viewStyle()}</style>
<header>
<h1>${escapeHtml(title)}</h1>
<p class="replay">Seed ${seed}. The same run again: <code>${escapeHtml(replay)}</code></p>
${broken}
</header>
<nav>
<button id="back" title="left arrow key">◀ event</button>
<button id="on" title="right arrow key">event ▶</button>
<button id="to-failure"${failure ? '' : ' hidden'}>to the failure</button>
<button id="closer" title="+">zoom in</button>
<button id="wider" title="-">zoom out</button>
<button id="whole">whole run</button>
<label><input type="checkbox" id="heartbeats"> heartbeats</label>
<input type="range" id="scroll" min="0" value="0" step="1" aria-label="time">
</nav>
<div id="frame"><svg id="diagram" role="img" aria-label="Members over time, and the messages between them"></svg></div>
<div id="below">
<ol id="story" aria-label="What happened"></ol>
<section>
<p id="when"></p>
<p id="sentence"></p>
<div id="members"></div>
</section>
</div>
<footer>
<p>Each line is a member: grey follower, amber candidate (pale: pre-candidate), green leader, dashed red down.</p>
<p>Arrows are messages: <b class="votes">amber</b> asks for a vote, <b class="granted">green</b> grants it, <b class="refused">red with a bar</b> refuses it;
<b class="appends">blue</b> appends entries, <b class="snapshots">violet</b> sends a snapshot. A dashed arrow with a cross was lost.
A triangle is a request to a member, a green dot an entry that was applied.</p>
<p>In a log, the numbers are index and term. The frame of an entry is dashed until the member knows that it is committed; the entry is filled once it is applied.</p>
</footer>
<script type="application/json" id="trace">${JSON.stringify(trace).replaceAll('<', '\\u003c')}</script>
<script>${viewCode()}</script>
</html>
`
}
