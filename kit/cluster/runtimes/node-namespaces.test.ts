import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { skipWithout } from '#testing/tools.ts'
import { USE_OWN_RESOLV_CONF } from './node-namespaces.ts'

const mayMount = spawnSync('unshare', ['--mount', 'true']).status === 0

/** A machine with an /etc of its own, in which resolv.conf is a link to a file of systemd-resolved. */
const MACHINE = `
  set -e
  export run_folder=$1
  mount -t tmpfs tmpfs "$run_folder"
  cd "$run_folder"
  mkdir machine
  echo 'the server of the node' >resolv.conf
  echo 'the server at home' >stub.conf
  ln -s "$run_folder/stub.conf" machine/resolv.conf
  mount --bind machine /etc
  mkfifo mounted replaced
  unshare --mount sh -ec "$2; echo >mounted; read _ <replaced; cat /etc/resolv.conf" &
  read _ <mounted
  echo 'the server of a cafe' >new.conf
  mv new.conf stub.conf
  echo >replaced
  wait
  cat /etc/resolv.conf`

describe("a node's runtime", skipWithout(mayMount ? [] : ['root']), () => {
  it('keeps its name server when the machine replaces resolv.conf', () => {
    const folder = mkdtempSync(join(tmpdir(), 'resolv-'))
    onTestFinished(() => rmSync(folder, { recursive: true }))
    const args = ['--mount', 'sh', '-c', MACHINE, 'sh', folder, USE_OWN_RESOLV_CONF]
    const output = execFileSync('unshare', args, { encoding: 'utf8', timeout: 60_000 })
    expect(output).toBe('the server of the node\nthe server of a cafe\n')
  })
})
