/** The program of the process in which the terminal runs a shop. */
import { repositoryRoot } from '#kit/repository-root.ts'
import { createLoader } from '../engine/load-in-node.ts'
import { loadOwnFile } from '../shop/flow/load-own-file.ts'
import { serveShop } from '../shop/serve-shop.ts'
import { sendHeartbeat, serveParent } from './serve-parent.ts'

serveParent(
  serveShop({ load: (file) => loadOwnFile(file, createLoader(repositoryRoot, file.path)), say: sendHeartbeat }),
)
