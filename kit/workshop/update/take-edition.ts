// `npm run update` of an earlier edition starts the new edition's updater by this path.
import { createRequire } from 'node:module'
import { repositoryRoot } from '#kit/repository-root.ts'
import { installPackages } from '../../../cli/install/install-packages.mjs'
import { refuseOldNode } from '../../../cli/launch/node-version.mjs'

refuseOldNode()
// The updater uses the packages of the old edition, and the first editions lack its parser.
try {
  createRequire(import.meta.url).resolve('@babel/parser')
} catch {
  installPackages(repositoryRoot)
}
await import('../../../cli/edition/take-edition.ts')
