/** Submissions with a similar structure, side by side. Whether one was copied is for people to decide. */
import type { CopiedPair } from './copies/compare-code.ts'
import type { CopyGroup } from './copies/group-copies.ts'
import { pageOf } from './page.ts'
import { escapeMarkup } from './plain-text.ts'

/** Nobody reads more. The most similar come first. */
const MAX_GROUPS = 100
const MAX_PAIRS = 30

const ABOUT_COMMON = `<p>More than half of the class has the same code, which is neither given nor our solution. It may
come from your lecture, from an assistant, or from one student. It does not count as shared between two students.</p>`

/**
 * @param common pairs of a student and the code that most of the class shares
 * @param added HTML for the end of the page
 */
export function copiesPage(groups: readonly CopyGroup[], common: readonly CopiedPair[], added = ''): string {
  const about = `<p>Names, comments and formatting are ignored, and given code does not count. Short steps have few good answers, and the last
hint of a step contains most of its code. So look at the functions before you decide.</p>`
  const shown = groups.slice(0, MAX_GROUPS).map(({ lab, names, pairs }) => {
    const title = `<h2>${escapeMarkup(`Lab ${lab.number}: ${names.join(' · ')}`)}</h2>`
    const parts = [title, ...pairs.slice(0, MAX_PAIRS).map(pairSection), more(pairs.length - MAX_PAIRS, 'pairs')]
    return `<section>${parts.join('\n')}</section>`
  })
  const end = groups.length + common.length === 0 ? '<p>None.</p>' : more(groups.length - MAX_GROUPS, 'groups')
  return pageOf('Similar code', [about, ...commonSections(common), ...shown, end, added].join('\n'))
}

function commonSections(common: readonly CopiedPair[]): string[] {
  return [...new Set(common.map(({ lab }) => lab.number))].map((lab) => {
    const pairs = common.filter((pair) => pair.lab.number === lab)
    const names = `<p>${escapeMarkup(pairs.map(({ names }) => names[0]).join(' · '))}</p>`
    const title = `<h2>Lab ${lab}: most of the class shares the same code</h2>`
    const parts = [title, ABOUT_COMMON, names, ...pairs.slice(0, MAX_PAIRS).map(pairSection)]
    return `<section>${parts.join('\n')}</section>`
  })
}

export function pairSection({ names, share, functions }: CopiedPair): string {
  const title = `${names.join(' and ')}: ${Math.round(share * 100)} % similar`
  const columns = functions.map((pair) => {
    return `<div class="pair">${pair.map((text) => `<pre>${escapeMarkup(text)}</pre>`).join('')}</div>`
  })
  return `<details><summary>${escapeMarkup(title)}</summary>${columns.join('\n')}</details>`
}

/** A paragraph about those that are not shown, if there are any. */
export function more(count: number, noun: string): string {
  return count > 0 ? `<p>and ${count} more ${noun}</p>` : ''
}
