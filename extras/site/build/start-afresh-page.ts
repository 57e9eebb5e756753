/** The page on which somebody removes their work from the browser. It offers the download first. */
import { bundlePage } from '#loading/bundle-page.ts'

export function startAfreshPage(): string {
  return `<article id="start-afresh">
<h1>Start afresh</h1>
<p>After a rehearsal, or before somebody else uses this browser, you can remove your work and your answers.</p>
<h2>1. Keep a copy</h2>
<p>The download has your code, your manifests, the files of your terminals, your name, your record of what you have passed, your incidents and
puzzles, and the clusters that you have changed in the playground. <b>It has nothing else:</b> no earlier versions, test
reports or bookmarks.</p>
<p><button type="button" id="download" class="begin">Download my work</button></p>
<p id="download-result" role="status"></p>
<h2>2. Remove your work</h2>
<p>This removes all of the above, and reloads the course in your other tabs. <b>All copies of this course on the same
host share that work,</b> such as a class's edition beside the full site, so they start afresh, too. The offline copy,
your choice of colours and the data of other sites stay.</p>
<p><button type="button" id="remove">Remove my work…</button></p>
<p id="remove-result" role="status"></p>
</article>
<script type="module">${bundlePage(new URL('../saved-work/page/start-afresh.ts', import.meta.url))}</script>`
}
