/**
 * The page of a step: the guide, and beside it the panes that `step-editor.ts` fills. Without scripts, it is the guide
 * alone.
 */
import { type Lab, type Step, shortPath } from '#course/catalog.ts'
import { coreSteps, extensionsOf, isInCore, placeInLab } from '#course/core.ts'
import { escapeHtml } from '#pages/escape-html.ts'
import { progressBar } from '../lessons/lesson-frame.ts'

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

/** The bar has only the steps of the same kind: the core, the extensions, or the whole components. */
export function stepProgress(lab: Lab, step: Step): string {
  const kinds = [coreSteps(lab), extensionsOf(lab), lab.steps.filter(({ whole }) => whole)]
  const steps = kinds.find((each) => each.some(({ id }) => id === step.id))!
  const stops = steps.map(({ id, title }) => ({ id, title: `${id} ${title}`, page: `lab-${id}.html` }))
  const home = `<a href="lab-${lab.number}.html" title="${escapeHtml(lab.title)}">Lab ${lab.number}</a>`
  return progressBar(`${home} · ${placeInLab(lab, step)}`, stops, step.id, 'lab')
}

/** For a step outside the core. The whole components are a path of their own, and not what remains of a lab. */
function nextLink(labs: readonly Lab[], lab: Lab, step: Step): string {
  if (isInCore(lab, step)) return ''
  const path = step.whole ? shortPath(labs) : extensionsOf(lab)
  const next =
    step.encore || (step.whole && !step.small) ? undefined : path[path.findIndex(({ id }) => id === step.id) + 1]
  const last = step.whole ? ['map', 'the map'] : [`lab-${lab.number}-questions`, `the end of lab ${lab.number}`]
  const [file, title] = next ? [`lab-${next.id}`, `${next.id} ${escapeHtml(next.title)}`] : last
  return `<a class="begin" href="${file}.html">Next: ${title}</a>`
}
