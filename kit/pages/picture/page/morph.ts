/**
 * Makes the children of an element equal to new ones, and keeps the elements that are there already. So a view can be a
 * function that returns new elements, and focus, scrolling and open `<details>` survive it. Elements are matched by
 * `data-id`, or else by position.
 */
export function morph(parent: Element, wanted: readonly Node[]): void {
  const idOf = (node: Node) => (node instanceof Element ? node.getAttribute('data-id') : null)
  const byId = new Map([...parent.childNodes].filter(idOf).map((node) => [idOf(node), node]))
  const others = [...parent.childNodes].filter((node) => !idOf(node))
  const children = wanted.map((fresh) => {
    const old = idOf(fresh) ? byId.get(idOf(fresh)) : others.shift()
    byId.delete(idOf(fresh))
    if (old?.nodeName !== fresh.nodeName) return fresh
    update(old, fresh)
    return old
  })
  const kept = new Set(children)
  for (const node of [...parent.childNodes]) if (!kept.has(node)) node.remove()
  let next = parent.firstChild
  for (const child of children) {
    if (child === next) next = next.nextSibling
    else parent.insertBefore(child, next)
  }
}

function update(old: Node, fresh: Node): void {
  if (!(old instanceof Element && fresh instanceof Element)) {
    if (old.nodeValue !== fresh.nodeValue) old.nodeValue = fresh.nodeValue
    return
  }
  for (const name of old.getAttributeNames())
    if (name !== 'open' && !fresh.hasAttribute(name)) old.removeAttribute(name)
  for (const { name, value } of fresh.attributes) if (old.getAttribute(name) !== value) old.setAttribute(name, value)
  morph(old, [...fresh.childNodes])
}
