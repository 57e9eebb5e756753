import { expect, it } from 'vitest'
import { framePage } from './page-frame.ts'

const repository = 'https://example.org/kit'
const addresses = { site: 'https://example.org/site/', repository, reports: `${repository}/issues`, version: '1.2.3' }
const page = { file: 'lab-3.4.html', title: 'Taints & "tolerations"', html: '' }

it.each([true, false])('fills the page and the version into a report of a fault (on a screen: %s)', (isScreen) => {
  const [, link] = /href="([^"]+)"[^>]*>Report a fault/.exec(framePage({ ...page, isScreen }, [], addresses))!
  const { pathname, searchParams } = new URL(link!.replace(/&(amp|#38);/, '&'))
  expect(pathname).toBe('/kit/issues/new')
  expect(searchParams.get('title')).toContain(page.title)
  expect(searchParams.get('body')).toContain('Page: https://example.org/site/lab-3.4.html\nVersion: 1.2.3\n')
})

it('has no such link if the kit names no repository', () => {
  const unpublished = { ...addresses, repository: undefined, reports: undefined }
  expect(framePage({ ...page, isScreen: true }, [], unpublished)).not.toContain('Report a fault')
})
