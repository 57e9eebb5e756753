/**
 * The engine that the `docker` command uses is the one that the kit uses: DOCKER_HOST before DOCKER_CONTEXT, before `docker context use`.
 *
 * Everything below this process finds the engine in DOCKER_HOST, so the context's address goes there.
 * Source: https://docs.docker.com/engine/manage-contexts/. Plain JavaScript, because run-command.mjs needs it.
 */
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { homedir } from 'node:os'
import { join } from 'node:path'

/** Of the context "default", except on Windows. */
const USUAL_ENGINE = 'unix:///var/run/docker.sock'

/** @param {NodeJS.ProcessEnv} environment is changed */
export function useDockerContext(environment = process.env, home = homedir()) {
  if (environment.DOCKER_HOST) return
  const directory = environment.DOCKER_CONFIG || join(home, '.docker')
  const name = environment.DOCKER_CONTEXT || contextInUse(directory)
  if (!name || name === 'default') {
    // dockerode would prefer this socket of Docker Desktop, which `docker` uses only through another context.
    if (existsSync(join(home, '.docker', 'run', 'docker.sock'))) environment.DOCKER_HOST = USUAL_ENGINE
    return
  }
  const id = createHash('sha256').update(name).digest('hex')
  const folder = join(directory, 'contexts', 'meta', id)
  const endpoint = readJson(join(folder, 'meta.json'))?.Endpoints?.docker
  if (!endpoint?.Host) {
    // Most commands need no engine, and must still work. The others find none, and say why.
    environment.DOCKER_HOST = 'unix:///no/such/context'
    environment.CLUSTER_MISSING_CONTEXT = name
    return
  }
  environment.DOCKER_HOST = endpoint.Host
  if (endpoint.Host.startsWith('tcp://'))
    useTls(environment, join(directory, 'contexts', 'tls', id, 'docker'), endpoint)
}

/** @param {NodeJS.ProcessEnv} environment @param {string} folder @param {{ SkipTLSVerify?: boolean }} endpoint */
function useTls(environment, folder, { SkipTLSVerify }) {
  // For `createDockerClient`.
  if (SkipTLSVerify || existsSync(folder)) environment.CLUSTER_ENGINE_TLS_FOLDER = folder
  if (SkipTLSVerify) environment.CLUSTER_ENGINE_TLS_SKIP_VERIFY = '1'
  // For the `docker` commands that the checker runs. If one of the files is missing, dockerode fails with this variable.
  if (!['ca.pem', 'cert.pem', 'key.pem'].every((file) => existsSync(join(folder, file)))) return
  environment.DOCKER_CERT_PATH = folder
  environment.DOCKER_TLS_VERIFY = '1'
}

/** @param {string} directory */
function contextInUse(directory) {
  return readJson(join(directory, 'config.json'))?.currentContext
}

/** @param {string} file */
function readJson(file) {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}
