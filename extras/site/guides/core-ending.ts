/**
 * The page that ends a lab's core: what the learner has built, its place in the cluster, the experiment, and the way on.
 * `site/page/progress.ts` fills in how far they are.
 */
import type { Lab } from '#course/catalog.ts'
import { coreSteps, FINALE_OF_LABS, labAfter } from '#course/core.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { type Book, readingPage } from '#pages/guides/book.ts'
import type { GuidePage } from '#pages/guides/guide-pages.ts'
import type { LabContent, LazyLab } from '../course-data/lab-data.ts'
import type { ListedPage, PlannedPage } from '../frame/page-frame.ts'
import { endingPage, labCard, stepLists } from './lab-parts.ts'

/** The components of this lab and of the later ones run on each node. */
const FIRST_LAB_OF_MUSCLE = 5

/** @param lastStep the page of the core's last step */
export function coreEnding(
  { lab, content }: LazyLab,
  labs: readonly Lab[],
  lastStep: GuidePage,
  book: Book,
): PlannedPage & ListedPage {
  const html = () => article(content(), labs, lastStep, book)
  return { file: endingPage(lab), title: titleOf(lab), chapter: lastStep.chapter, html }
}

function titleOf(lab: Lab): string {
  return `The end of the core of lab ${lab.number}`
}

function article({ lab, tasks }: LabContent, labs: readonly Lab[], lastStep: GuidePage, book: Book): string {
  const steps = coreSteps(lab)
  const parts = tasks.filter(({ step, isChore }) => lab.core.steps.includes(step) && !isChore)
  const points = steps.reduce((sum, step) => sum + step.points, 0)
  const next = labAfter(labs, lab)
  const onward = next
    ? `<a class="begin" href="lab-${next.number}.html">Next: lab ${next.number}, ${escapeHtml(next.title)}</a>`
    : '<a class="begin" href="map.html#labs">Next: the map</a>'
  return `<article id="ending" class="lab-progress" data-counts="steps">
<h1><span class="unless-finished">${titleOf(lab)}</span>
<span class="if-finished">You have finished the core of lab ${lab.number}</span></h1>
<p class="unless-finished"><a class="begin" href="lab-${steps[0]!.id}.html">Start with step ${steps[0]!.id}</a></p>
<p class="if-finished">${escapeHtml(lab.core.built)} You have written ${parts.length} functions, which earn ${points} points.</p>
${clusterOfLabs(labs)}
<h2>Watch your code in a real cluster</h2>
<p>With <a href="browser.html#your-work">your work in the kit</a> on your machine, <code>npm start -- --mine ${lab.number} --watch</code> runs
it in a real cluster, and <a href="own-code.html">loads each file that you save</a>.
It needs kubectl, and either Docker or the flag <code>--runtime fake</code>, which simulates the containers.
Type all other commands in a second terminal, after the line with <code>KUBECONFIG</code> that the start prints.</p>
${lab.core.edit ? `<p>${escapeHtml(lab.core.edit).replace(/`([^`]+)`/g, '<code>$1</code>')}</p>` : ''}
${linksToExperiments(lab, lastStep, book)}
<p>After your last core, <code>${FINALE_OF_LABS}</code> <a href="own-code.html#the-finale">runs the shop on your own Kubernetes</a>.</p>
<h2>Your steps <span class="count"></span></h2>
${stepLists(lab)}
<p>${onward}</p>
</article>`
}

/** A teacher's own lab may have neither. */
function linksToExperiments({ number }: Lab, lastStep: GuidePage, { stops }: Book): string {
  const closing = stops.find(({ file }) => file === readingPage(`${number}-experiment`))
  const sentences = [
    /^#+ See it$/m.test(lastStep.markdown) &&
      `Then try <a href="${lastStep.file}#see-it">the experiment of step ${lastStep.id}</a>.`,
    closing && `The book has a longer one: <a href="${closing.file}">${escapeHtml(closing.title)}</a>.`,
  ]
  return `<p>${sentences.filter(Boolean).join(' ')}</p>`
}

/** The labs as the two halves of a cluster. Those with a finished core are marked. */
function clusterOfLabs(labs: readonly Lab[]): string {
  const half = (name: string, meaning: string, own: readonly Lab[]) => {
    const cards = `<ul class="cards">${own.map(labCard).join('')}</ul>`
    return own.length === 0 ? '' : `<div class="of-${name.toLowerCase()}"><b>${name}</b> ${meaning}${cards}</div>`
  }
  const brain = labs.filter(({ number }) => number < FIRST_LAB_OF_MUSCLE)
  const muscle = labs.filter((lab) => !brain.includes(lab))
  return `<div class="cluster-of-labs">${half('Brain', 'control plane', brain)}${half('Muscle', 'nodes', muscle)}</div>`
}
