/**
 * Loads a script of the site when it is needed. A page that was opened as a file may load scripts, but no other data.
 */

const loading = new Map<string, Promise<void>>()

/** It runs once. After a failure, the next call tries again. */
export function loadScript(name: string): Promise<void> {
  const known = loading.get(name)
  if (known) return known
  const loaded = new Promise<void>((resolve, reject) => {
    const script = document.createElement('script')
    script.src = `${name}.js${versionOfPage()}`
    script.onload = () => resolve()
    script.onerror = () => {
      loading.delete(name)
      script.remove()
      const advice = location.protocol === 'file:' ? 'Is the folder complete?' : 'Check your connection, and try again.'
      reject(new Error(`${name}.js could not be loaded. ${advice}`))
    }
    document.head.append(script)
  })
  loading.set(name, loaded)
  return loaded
}

/** Such as `?v=1a2b3c4d`. With it, the browser's cache cannot answer with a script of an earlier version of the site. */
function versionOfPage(): string {
  const script = document.querySelector<HTMLScriptElement>('script[src^="site.js"]')
  return script ? new URL(script.src).search : ''
}
