import { expect, it } from 'vitest'
import { headOf, sitemap } from './page-head.ts'

const SITE = 'https://example.org/kit/'
const page = { file: 'read-4.3.html', title: 'Why?', html: '', bookContents: '<ul></ul>' }

it('has a canonical link only if the address of the site is known', () => {
  expect(headOf(page, SITE)).toContain(`<link rel="canonical" href="${SITE}read-4.3.html">`)
  expect(headOf(page, undefined)).not.toContain('canonical')
})

it('describes a chapter by the beginning of its first paragraph', () => {
  const html = `<p>A label</p><p><b>Socks</b> &amp; Co.\n${'sells socks '.repeat(50)}</p>`
  expect(headOf({ ...page, html }, SITE)).toMatch(/"description" content="Socks &\S+ Co\. (sells |socks ){20,35}…"/)
})

it('lists the pages in the sitemap, without those that have moved', () => {
  const files = ['index.html', 'read-4.3.html', '404.html', 'site.js']
  expect(sitemap(files, SITE).match(/(?<=<loc>)[^<]+/g)).toEqual([SITE, `${SITE}read-4.3.html`])
})
