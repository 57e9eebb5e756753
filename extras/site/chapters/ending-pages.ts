/** The ending of a part of the course, and the way from any ending to real containers. */
import type { Addresses } from '#course/addresses.ts'
import { type Chapter, PART_NAMES } from '#lessons/engine/lesson.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { openingPage } from '../course-data/chapter-data.ts'
import { livingClusterMarkup } from '../home/living-cluster-markup.ts'

/** @param text the ending, as markup */
export function partEnding(chapter: Chapter, all: readonly Chapter[], text: string, addresses: Addresses): string {
  const next = all[all.indexOf(chapter) + 1]
  const onward = next
    ? `<a class="begin" href="${openingPage(next)}">Begin part two: ${escapeHtml(next.title)}</a>`
    : '<a class="begin" href="map.html#labs">Go on with the cores of the labs</a>'
  return `<article class="chapter">
<h1>${PART_NAMES[chapter.part]}: the end</h1>
${livingClusterMarkup(all)}
<p class="notes">In <a href="playground.html#run-small">the playground</a>, you can use kubectl on your components freely.</p>
${text}
${wayToFinale(addresses)}
<p>${onward}</p>
</article>
<script src="chapter.js" defer></script>`
}

/** The script puts the button that downloads into `#transfer`. */
export function wayToFinale({ repository }: Addresses): string {
  const kit = repository
    ? `<a href="${repository}">Get the kit</a>: clone its repository, or download and unpack it.`
    : 'Get the kit. It is the repository from which this site was built, so ask whoever gave you this address.'
  return `<h2>With real containers</h2>
<p>The finale runs the shop with real containers, on the components that you have finished. It needs Node.js, and Docker
Desktop or another Docker engine (<a href="compatibility.html#docker-engines">which ones were tried</a>). Its first start may
download one image.</p>
<ol>
<li>${kit}</li>
<li>Download your work.<div id="transfer"></div></li>
<li>In the folder of the kit, type <code>npm run import my-labs.zip</code>, with the path of your download. Then type
<code>npm run finale</code>.</li>
</ol>`
}
