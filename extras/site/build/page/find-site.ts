/**
 * The script of `404.html`. A host shows that page for any unknown address, also for `/old/page.html`, where its relative
 * links lead nowhere. So it looks for the site's icon in each folder above, and points its links to the deepest folder
 * that has it.
 */

const links = [...document.querySelectorAll('a[href], link[href], img[src]')].flatMap((element) => {
  const attribute = element.hasAttribute('href') ? 'href' : 'src'
  const address = element.getAttribute(attribute)!
  return address.startsWith('#') ? [] : { element, attribute, address }
})
const MAX_FOLDERS = 10
const depth = Math.min(MAX_FOLDERS, location.pathname.split('/').length - 1)
let deepest = ''

for (let up = 0; up < depth; up++) {
  const folder = new URL(`./${'../'.repeat(up)}`, location.href).href
  const icon = new Image()
  icon.addEventListener('load', () => {
    if (folder.length < deepest.length) return
    deepest = folder
    for (const { element, attribute, address } of links) element.setAttribute(attribute, new URL(address, folder).href)
  })
  icon.src = `${folder}icon.svg`
}

export {}
