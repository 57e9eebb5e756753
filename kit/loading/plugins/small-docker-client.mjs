/**
 * For esbuild. Most of the Docker client's code is for builds of images and for engines that are reached by SSH. These parts stay out of
 * the bundle, and are loaded when they are called. Plain JavaScript, because commands.mjs needs it.
 */
import { join } from 'node:path'

/**
 * For an engine with a host name, the client uses the deprecated `url.parse`. Node is silent about that inside
 * `node_modules`, where users can do nothing about it. In a bundle, it would warn of "security implications".
 */
const QUIET_URL = `const url = require('node:url')
const quietly = (call) => (...args) => {
  const { emitWarning } = process
  process.emitWarning = () => {}
  try {
    return call(...args)
  } finally {
    process.emitWarning = emitWarning
  }
}
module.exports = { ...url, parse: quietly(url.parse), resolve: quietly(url.resolve) }`

/** @type {import('esbuild').Plugin} */
export const smallDockerClient = {
  name: 'small-docker-client',
  setup({ onResolve, onLoad }) {
    onResolve({ filter: /^\.\/(session|buildkit|ssh)$/ }, ({ path, importer, resolveDir }) => {
      if (!/node_modules.(dockerode|docker-modem)\b/.test(importer)) return undefined
      // The client itself loads this one late.
      if (path === './buildkit') return { path: join(resolveDir, path), external: true }
      return { path: join(resolveDir, path), namespace: 'late' }
    })
    onResolve({ filter: /./, namespace: 'late' }, ({ path }) => ({ path, external: true }))
    onLoad({ filter: /./, namespace: 'late' }, ({ path }) => ({
      contents: `module.exports = (...args) => require(${JSON.stringify(path)})(...args)`,
    }))
    onResolve({ filter: /^url$/ }, ({ path, importer }) =>
      /node_modules.docker-modem\b/.test(importer) ? { path, namespace: 'quiet' } : undefined,
    )
    onLoad({ filter: /./, namespace: 'quiet' }, () => ({ contents: QUIET_URL }))
  },
}
