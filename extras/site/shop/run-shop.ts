/** The program of the Worker in which a page runs a shop. */
import { loadOwnFile } from '#lessons/shop/flow/load-own-file.ts'
import { serveShop } from '#lessons/shop/serve-shop.ts'
import type { Host } from '#pages/linker/program.ts'
import { createLoader } from '../lessons/load-in-worker.ts'

export async function run(_input: unknown, host: Host): Promise<void> {
  host.listen(serveShop({ load: (file) => loadOwnFile(file, createLoader(host, file.path, file.text)), say: host.say }))
}
