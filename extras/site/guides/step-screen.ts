/**
 * The page of a step: the guide, and beside it the panes that `step-editor.ts` fills. Without scripts, it is the guide
 * alone.
 */
import { emptyFileSteps, type Lab, type Step } from '#course/catalog.ts'
import { coreSteps, extensionsOf, isInCore, placeInLab } from '#course/core.ts'
import { EXAMINATION } from '#course/guides/routes.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import type { NamedPage } from '../frame/page-frame.ts'
import { progressBar } from '../lessons/lesson-frame.ts'

const MAP: NamedPage = { file: 'map.html', title: 'the map' }

/** @param guide the HTML of the step's text, with the links to the pages around it */
export function stepScreen(labs: readonly Lab[], lab: Lab, step: Step, guide: string): string {
  return `<div id="workbench" class="panes split" data-step="${step.id}">
<section id="guide-pane" class="pane" aria-label="Guide" tabindex="0" data-home style="--share:38">
${guide}
</section>
<div class="split down" style="--share:62">
<section id="editor-pane" class="pane" aria-label="Editor" style="--share:78"></section>
<section id="results-pane" class="pane" aria-label="Results" style="--share:22"></section>
</div>
<template id="next-link">${nextLink(labs, lab, step)}</template>
</div>
<script src="lab-${lab.number}.js" defer></script>
<script src="editor.js" defer></script>`
}

/** The bar has only the steps of the same kind: the core, the optional steps, or those with an empty file. */
export function stepProgress(lab: Lab, step: Step): string {
  const kinds = [coreSteps(lab), extensionsOf(lab), lab.steps.filter(({ whole }) => whole)]
  const steps = kinds.find((each) => each.some(({ id }) => id === step.id))!
  const stops = steps.map(({ id, title }) => ({ id, title: `${id} ${title}`, page: `lab-${id}.html` }))
  const home = `<a href="lab-${lab.number}.html" title="${escapeHtml(lab.title)}">Lab ${lab.number}</a>`
  return progressBar(`${home} · ${placeInLab(lab, step)}`, stops, step.id, 'lab')
}

/** For a step outside the core. */
function nextLink(labs: readonly Lab[], lab: Lab, step: Step): string {
  if (isInCore(lab, step)) return ''
  const { file, title } = step.whole ? (afterEmptyFile(labs, step) ?? MAP) : afterOptionalStep(lab, step)
  return `<a class="begin" href="${file}">Next: ${escapeHtml(title)}</a>`
}

/** Undefined for a step that is not on the way from empty files. */
export function afterEmptyFile(labs: readonly Lab[], step: Step): NamedPage | undefined {
  const way = emptyFileSteps(labs)
  if (!way.some(({ id }) => id === step.id)) return undefined
  return pageAfter(way, step) ?? { file: 'empty-files.html#the-examination', title: EXAMINATION.title }
}

function afterOptionalStep(lab: Lab, step: Step): NamedPage {
  const end = { file: `lab-${lab.number}-questions.html`, title: `the end of lab ${lab.number}` }
  return pageAfter(extensionsOf(lab), step) ?? end
}

function pageAfter(steps: readonly Step[], step: Step): NamedPage | undefined {
  const next = steps[steps.findIndex(({ id }) => id === step.id) + 1]
  return next && { file: `lab-${next.id}.html`, title: `${next.id} ${next.title}` }
}
