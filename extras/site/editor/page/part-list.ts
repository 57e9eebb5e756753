/** The parts to write, each with a link to its place, and a mark that tells how far it is. */

import type { Step } from '#course/catalog.ts'
import { nextPart, partsOfStep, writtenParts } from '#course/runner/parts/written-parts.ts'
import { ownerOf } from '#loading/stand-ins.ts'
import { button, html } from '#pages/elements.ts'
import type { LabData, Texts } from '../../course-data/lab-data.ts'
import type { SourcePlace } from '../../course-data/source-address.ts'
import { hasSeen, readResult, stepStatus } from '../../saved-work/page/saved-results.ts'
import { isStatusCurrent } from './verdict.ts'

export function createPartList(
  data: LabData,
  step: Step,
  labTexts: () => Texts,
  open: (place: SourcePlace) => unknown,
) {
  const parts = (texts = labTexts()) =>
    partsOfStep(
      writtenParts(data.tasks, (file) => texts[file]),
      data.lab,
      step,
    )
  const placeOf = (index: number): SourcePlace => {
    const { file, line, symbol } = parts()[index]!
    return { path: file, at: line ?? symbol }
  }
  // The links stay the same elements, so that none loses the focus or a click.
  const links = parts().map(({ symbol }, index) => button(symbol, () => open(placeOf(index)), { 'data-part': symbol }))

  function refresh(): void {
    const texts = labTexts()
    const result = readResult(step.id)
    const stepPasses = stepStatus(step.id) === 'passed' && isStatusCurrent(data.lab, step, texts)
    for (const [index, { symbol, file, written }] of parts(texts).entries()) {
      const hasPassedAlone = result?.passedParts.includes(symbol) && hasSeen(result, file, texts[file]!)
      const passed = hasPassedAlone || (written && stepPasses)
      links[index]!.className = passed ? 'good' : written ? 'written' : ''
      links[index]!.title = passed
        ? 'Its tests pass'
        : written
          ? 'Written, and not yet confirmed by its tests'
          : 'To be written'
    }
  }

  refresh()
  return {
    element: html('p', { class: 'parts' }, html('a', { href: '#task', id: 'to-task' }, 'Task'), 'To write: ', ...links),
    /** Where there is something to write. */
    firstPlace(): SourcePlace {
      const all = parts()
      return placeOf(all.indexOf(nextPart(all) ?? all[0]!))
    },
    /** A link to a part leads to its `throw`, so that typing replaces it. */
    placeToWrite(place: SourcePlace): SourcePlace {
      const index = parts().findIndex(({ file, symbol }) => file === place.path && symbol === place.at)
      return index === -1 ? place : placeOf(index)
    },
    refresh,
    current: () => parts(),
    /** The solution stands in for a whole class until all its methods are written. */
    writtenSymbols(): string[] {
      const texts = labTexts()
      const all = writtenParts(data.tasks, (file) => texts[file])
      const unwritten = new Set(all.filter(({ written }) => !written).map(({ symbol }) => ownerOf(symbol)))
      return parts(texts).flatMap(({ symbol }) => (unwritten.has(ownerOf(symbol)) ? [] : symbol))
    },
  }
}
