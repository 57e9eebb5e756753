/**
 * The script of all pages that `npm run guide -- --serve` serves. Their server is on this machine, so they need no
 * offline copy. One that is installed for their address would stand in with old pages, so it is removed.
 */
import './main.ts'

void removeOfflineCopy()

async function removeOfflineCopy(): Promise<void> {
  const registration = await navigator.serviceWorker?.getRegistration()
  if (!registration) return
  const copies = (await caches.keys()).filter((name) => name.startsWith(`${registration.scope} `))
  await Promise.all(copies.map((name) => caches.delete(name)))
  await registration.unregister()
}
