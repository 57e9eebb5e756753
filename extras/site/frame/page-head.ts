/** What search engines and the previews of links learn about a page: its title, its description and its address. */
import MarkdownIt from 'markdown-it'
import { escapeHtml } from '#pages/escape-html.ts'
import type { FramedPage } from './page-frame.ts'

const { unescapeAll } = new MarkdownIt().utils

export const BOOK_TITLE = 'How Kubernetes works inside'
const SITE_NAME = 'Brain & Muscle'
const ABOUT_SITE =
  'Build Kubernetes yourself, one component at a time, in TypeScript. It begins with one line, in your browser.'
/** In characters. A shorter paragraph is a label or a notice, and previews cut off a longer one. */
const DESCRIPTION = { min: 80, max: 200 }

/** @param site the address at which the site is published */
export function headOf(page: FramedPage, site: string | undefined): string {
  const names = new Set([page.title, page.chapter, page.bookContents ? BOOK_TITLE : SITE_NAME])
  const description = escapeHtml(descriptionOf(page))
  return `<title>${escapeHtml([...names].filter(Boolean).join(' · '))}</title>
<meta name="description" content="${description}">
<meta property="og:title" content="${escapeHtml(page.title)}">
<meta property="og:site_name" content="${escapeHtml(page.bookContents ? BOOK_TITLE : SITE_NAME)}">
<meta property="og:description" content="${description}">
<meta property="og:image" content="${site ?? ''}preview.png">
<meta name="twitter:card" content="summary_large_image">
${site && isWorthFinding(page.file) ? `<link rel="canonical" href="${addressOf(page.file, site)}">` : ''}`
}

export function sitemap(files: readonly string[], site: string): string {
  const entries = files.filter(isWorthFinding).map((file) => `<url><loc>${addressOf(file, site)}</loc></url>`)
  return `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${entries.join('\n')}
</urlset>
`
}

/** The page's first paragraph. Outside the book, the title comes first, because a step begins like its chapter. */
function descriptionOf({ file, title, chapter, html, bookContents }: FramedPage): string {
  if (file === 'index.html') return ABOUT_SITE
  const paragraphs = [...html.matchAll(/<p>(.*?)<\/p>/gs)].map(([, paragraph]) => plainText(paragraph!))
  const opening = paragraphs.find(({ length }) => length >= DESCRIPTION.min)
  const name = chapter && chapter !== title ? `${title} (${chapter})` : title
  const text = bookContents && opening ? opening : `${name}. ${opening ?? ABOUT_SITE}`
  return text.length <= DESCRIPTION.max ? text : `${text.slice(0, text.lastIndexOf(' ', DESCRIPTION.max))} …`
}

function plainText(html: string): string {
  return unescapeAll(html.replace(/<[^>]*>/g, '')).replace(/\s+/g, ' ')
}

function isWorthFinding(file: string): boolean {
  return file.endsWith('.html') && file !== '404.html'
}

function addressOf(file: string, site: string): string {
  return escapeHtml(file === 'index.html' ? site : site + file)
}
