/** Draws a figure again when the reader changes one of its switches, and hands out the chosen manifest. */
import { manifestWith } from '#course/switches/manifest.ts'
import type { Recording } from '#course/switches/recording.ts'
import { runsOf, viewOf } from '#course/switches/view.ts'
import { scoreHtml, timelinesHtml } from '#pages/switches/timeline-html.ts'

/** `switchesScripts` writes it in front of this code. */
declare const CHAPTER: { readonly id: string; readonly recording: Recording }

const figures = document.querySelectorAll<HTMLElement>(`.switches[data-chapter="${CHAPTER.id}"]`)
for (const [at, figure] of figures.entries()) connect(figure, `switches ${CHAPTER.id} ${at}`)

/** @param key under which the browser's history keeps the figure's setting, for a reload and for Back */
function connect(figure: HTMLElement, key: string): void {
  const part = (selector: string) => figure.querySelector<HTMLElement>(selector)!
  const view = viewOf(CHAPTER.recording, figure.dataset.view!)
  const setting = { ...view.discussed[0] }
  const manifest = part('pre')
  const copy = part('[name="copy"]')
  const copyLabel = copy.textContent
  const puzzleLink = figure.querySelector<HTMLAnchorElement>('.sw-actions a')
  const situation: Record<string, string> = view.hasGoal ? {} : { situation: view.situations[0]!.name }

  function draw(): void {
    for (const { name, value } of figure.querySelectorAll<HTMLInputElement>(':checked')) setting[name] = value
    for (const lines of figure.querySelectorAll<HTMLElement>('[data-switch]')) {
      lines.hidden = setting[lines.dataset.switch!] !== lines.dataset.value
    }
    part('.sw-runs').innerHTML = timelinesHtml(view, setting)
    if (view.hasGoal) part('.sw-score').innerHTML = scoreHtml(view, setting)
    manifest.textContent = `${manifestWith(view.recording, setting)}\n`
    copy.textContent = copyLabel
    if (puzzleLink) puzzleLink.search = String(new URLSearchParams({ ...situation, ...setting }))
  }

  function announce(): void {
    const score = view.hasGoal ? [part('.sw-score').lastChild!.textContent] : []
    const outcomes = runsOf(view, setting).map(
      ({ title, meetsGoal, outcome }) => `${title}. ${meetsGoal ? 'Good' : 'Bad'}: ${outcome}`,
    )
    part('[role="status"]').textContent = [...score, ...outcomes].join(' ')
  }

  function showManifest(isShown: boolean): void {
    manifest.hidden = !isShown
    part('[name="show"]').setAttribute('aria-expanded', String(isShown))
  }

  figure.addEventListener('change', ({ target }) => {
    // The figure changes its height, and the switch must stay under the reader's finger.
    const topOfSwitch = () => (target as Element).getBoundingClientRect().top
    const before = topOfSwitch()
    draw()
    scrollBy(0, topOfSwitch() - before)
    announce()
    history.replaceState({ ...history.state, [key]: setting }, '')
  })
  // Enter on a radio button would otherwise reload the page.
  figure.addEventListener('submit', (event) => event.preventDefault())
  part('[name="show"]').addEventListener('click', () => showManifest(Boolean(manifest.hidden)))
  copy.addEventListener('click', async () => {
    try {
      await navigator.clipboard.writeText(manifest.textContent)
      copy.textContent = 'Copied'
    } catch {
      // Pages from another machine may not use the clipboard.
      showManifest(true)
      getSelection()?.selectAllChildren(manifest)
      copy.textContent = 'Selected below'
    }
  })
  figure.dataset.connected = ''
  figure.querySelector('.sw-problem')?.remove()
  for (const choice of figure.querySelectorAll('input')) {
    if (history.state?.[key]?.[choice.name] === choice.value) choice.checked = true
  }
  // The reader may have switched before this script arrived.
  draw()
}
