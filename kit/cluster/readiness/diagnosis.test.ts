import { describe, expect, it } from 'vitest'
import type { Program } from '../components/components.ts'
import { type ComponentLog, diagnose, explained } from './diagnosis.ts'

const log = (program: Program, ...lines: string[]): ComponentLog => ({
  component: { name: program === 'kubelet' ? 'kubelet-node-1' : program, program },
  text: lines.map((line) => `2026-12-18T21:46:42.965Z ${line}\n`).join(''),
})

const WAITING = 'warn  kubelet node-1 heartbeat: GET https://127.0.0.1:6443/api/v1/nodes: connect ECONNREFUSED'

describe('the diagnosis of a failed start', () => {
  it('reports nothing if components only wait for each other', () => {
    expect(diagnose([log('etcd'), log('kubelet', WAITING)])).toBeUndefined()
  })

  it('names the component that failed, and not those that wait for it', () => {
    const logs = [
      log('kubelet', 'error kubelet node-1 first relist: something else'),
      log('kube-apiserver', 'error kube-apiserver could not start: listen EADDRINUSE: address in use 127.0.0.1:6443'),
    ]
    expect(diagnose(logs)).toEqual({
      cause: 'kube-apiserver cannot listen: another program uses port 6443.',
      remedy: 'Start again: the cluster then chooses another port.',
    })
  })

  it.each([
    ['ENOSPC: no space left on device, write', 'the disk is full'],
    ["EACCES: permission denied, open '/home/ada/kit/.cluster/x'", 'it belongs to another user'],
    ["EACCES: permission denied, open '/home/ada's kit/x'", "no permission for /home/ada's kit/x:"],
    ['EMFILE: too many open files', 'has reached its limit of open files'],
    ['certificate has expired', "not valid at this machine's time"],
  ])('explains "%s"', (message, cause) => {
    expect(diagnose([log('etcd', `error etcd-1 could not start: ${message}`)])?.cause).toContain(cause)
  })

  it('quotes the last run of a component that keeps exiting, and does not blame those that wait for it', () => {
    const exit = '2026-12-18T21:46:42.965Z warn  supervisor etcd exited with code 1; starting it again in 100 ms'
    const text = ['an earlier run', exit, 'Error: odd thing', '    at first', '    at second', exit, 'the next run']
    const etcd = { ...log('etcd'), text: text.join('\n'), keepsExiting: 'exited with code 1' }
    const diagnosis = diagnose([log('kube-apiserver', 'error kube-apiserver could not start: ECONNREFUSED'), etcd])
    expect(diagnosis?.cause.split('\n')).toEqual([
      'etcd keeps exiting. The last time, it exited with code 1. Its log ends with:',
      '    Error: odd thing',
      '        at first',
    ])
  })

  it('quotes the last error if it does not know the cause, and names the log', () => {
    const diagnosis = diagnose([
      log('etcd', 'error etcd first', 'error etcd could not start: odd thing', 'info  etcd bye'),
    ])
    expect(diagnosis?.cause).toBe('etcd says: could not start: odd thing')
    expect(diagnosis?.remedy).toContain('npm run cluster -- logs etcd')
  })
})

it('says what to do about the data of another user, as after a start as root', () => {
  const error = new Error("EACCES: permission denied, access '/home/ada/kit/.cluster/demo'")
  const [message, cause, remedy] = explained(error).split('\n')
  expect(message).toBe(error.message)
  expect(cause).toMatch(/^This command has no permission for .*demo: it belongs to another user/)
  expect(remedy).toContain('sudo env "PATH=$PATH" npm run cluster -- down --name demo')
})
