// The half of the relay that runs in the network of a node. For each line of JSON that it reads, it opens one new
// connection to the Service, and prints the outcome as a line of JSON. It never tries again.
import { get } from 'node:http'
import { createInterface } from 'node:readline'
import { text } from 'node:stream/consumers'

const TIMEOUT_MS = 2_000
const host = process.env.CLUSTER_IP

/** @param {string} path */
async function ask(path) {
  const signal = AbortSignal.timeout(TIMEOUT_MS)
  try {
    /** @type {import('node:http').IncomingMessage} */
    const response = await new Promise((resolve, reject) => {
      get({ host, port: 80, path, agent: false, signal }, resolve).on('error', reject)
    })
    return { status: response.statusCode, type: response.headers['content-type'], body: await text(response) }
  } catch (error) {
    const why = signal.aborted ? `no answer within ${TIMEOUT_MS / 1000} seconds` : String(error)
    return { status: 502, body: `The Service at ${host}: ${why}` }
  }
}

createInterface({ input: process.stdin }).on('line', async (line) => {
  const { id, path } = JSON.parse(line)
  console.log(JSON.stringify({ id, ...(await ask(path)) }))
})
