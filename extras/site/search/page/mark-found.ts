/** On the page that a search leads to: marks the words in their section, opens their folds, and shows the first one. */
import { html } from '#pages/elements.ts'
import { placesOf } from '#pages/words.ts'

export function markFound(): void {
  const query = new URLSearchParams(location.search).get('find')
  const heading = document.getElementById(location.hash.slice(1))
  if (!query || !heading) return
  // The heading of a folded section stands in the fold's title.
  const nodes = sectionOf(heading.closest('summary') ?? heading).flatMap(textNodesIn)
  // A phrase may run through several elements, such as a link.
  const places = placesOf(query, nodes.map(({ data }) => data).join(''))
  const marks: HTMLElement[] = []
  let offset = 0
  for (const node of nodes) {
    const { length } = node
    const inside = places.filter(({ start, end }) => start < offset + length && end > offset)
    // From the back, because each mark cuts off the rest of the node.
    const own = inside.toReversed().map(({ start, end }) => mark(node, start - offset, end - offset))
    marks.push(...own.toReversed())
    offset += length
  }
  for (const fold of document.querySelectorAll('details')) fold.open ||= marks.some((each) => fold.contains(each))
  // After a reload, the reader's own place counts.
  if (history.state?.place) return
  const showFirst = () => marks[0]?.scrollIntoView({ block: 'center' })
  // Until the page has loaded, the browser may still scroll to the heading in the address, and fonts move the lines.
  addEventListener('load', () => document.fonts.ready.then(() => requestAnimationFrame(showFirst)))
}

function sectionOf(heading: Element): Node[] {
  const nodes: Node[] = [heading]
  for (let next = heading.nextSibling; next && !/^H\d$/.test(next.nodeName); next = next.nextSibling) nodes.push(next)
  return nodes
}

function textNodesIn(node: Node): Text[] {
  if (node instanceof Text) return [node]
  // A diagram would not draw the words inside a mark.
  if (node instanceof Element && node.matches('svg, button, mark, .below-title')) return []
  return [...node.childNodes].flatMap(textNodesIn)
}

function mark(node: Text, start: number, end: number): HTMLElement {
  const element = html('mark', { class: 'found' })
  const range = new Range()
  range.setStart(node, Math.max(0, start))
  range.setEnd(node, Math.min(node.length, end))
  range.surroundContents(element)
  return element
}
