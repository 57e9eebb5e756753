/** Installs tsc and Biome if they are missing. The npm scripts that call these tools run this file first. */
import { join } from 'node:path'
import { installPackages } from './install/install-packages.mjs'

installPackages(join(import.meta.dirname, '..'), { needsTools: true })
