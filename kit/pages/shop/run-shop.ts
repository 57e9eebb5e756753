/** The program of the Worker in which a page runs a shop. */
import { loadOwnFile } from '#course/lessons/shop/load-own-file.ts'
import { serveShop } from '#shop/serve-shop.ts'
import { createLoader } from '../lessons/load-in-worker.ts'
import type { Host } from '../linker/program.ts'

export async function run(_input: unknown, host: Host): Promise<void> {
  host.listen(serveShop({ load: (file) => loadOwnFile(file, createLoader(host, file.path, file.text)), say: host.say }))
}
