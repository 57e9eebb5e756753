import { expect, it } from 'vitest'
import { FORMATS } from '../../checker/report/formats.ts'
import { keptFlags, withoutSeparator } from './kept-flags.mjs'

const HELP = 'npm run cluster -- down [--delete-data] [--name NAME]. Also: status [--json], or --name again.'

it('names the flags of a command that npm has kept, and no setting of npm', () => {
  const kept = {
    npm_config_delete_data: 'true',
    npm_config_name: 'true',
    npm_config_json: 'true',
    npm_config_cache: '.',
  }
  expect(keptFlags('cluster', HELP, { ...kept, npm_lifecycle_event: 'cluster' })).toEqual(['--delete-data', '--name'])
  expect(keptFlags('up', HELP, { ...kept, npm_lifecycle_event: 'start' })).toEqual(['--delete-data', '--name'])
})

it('leaves out the flags of another script, and those that the command reads itself', () => {
  expect(keptFlags('cluster', HELP, { npm_config_name: 'true', npm_lifecycle_event: 'test' })).toEqual([])
  expect(keptFlags('guide', '--serve', { npm_config_serve: 'true', npm_lifecycle_event: 'guide' })).toEqual([])
})

it.each([
  ['import', '--replace', 'npm_config_replace_registry_host'],
  ['edition', '--no-recipes', 'npm_config_recipes'],
])('knows what npm makes of %s %s', (command, flag, variable) => {
  expect(keptFlags(command, flag, { [variable]: '', npm_lifecycle_event: command })).toEqual([flag])
})

it.each(Object.keys(FORMATS))('notices that the format %s has lost its flag', (format) => {
  const keptOf = (...args: string[]) => keptFlags('checker', '--format', { npm_lifecycle_event: 'checker' }, args)
  expect([keptOf('week', format), keptOf('week', '--format', format)]).toEqual([['--format'], []])
})

it('knows --small, which npm takes for five short flags of its own', () => {
  const kept = { npm_config_all: 'true', npm_config_long: 'true', npm_lifecycle_event: 'start' }
  expect(keptFlags('up', '--small', kept)).toEqual(['--small'])
})

it.each([
  ['pnpm/10.0.0 npm/? node/v22.12.0', 'lab 3.1 --json -- x'],
  ['bun/1.2.0 npm/? node/v22.12.0', 'lab 3.1 --json -- x'],
  ['npm/10.9.0 node/v22.12.0', 'lab 3.1 -- --json -- x'],
])('the documented -- is removed only where the package manager has not done so: %s', (agent, expected) => {
  const words = 'lab 3.1 -- --json -- x'.split(' ')
  expect(withoutSeparator(words, { npm_config_user_agent: agent }).join(' ')).toBe(expected)
})

it.each([
  ['incident run kubectl exec web -- ls -l', 'incident run kubectl exec web -- ls -l'],
  ['incident -- run kubectl exec web -- ls -l', 'incident run kubectl exec web -- ls -l'],
  ['incident run -- kubectl exec web -- ls -l', 'incident run kubectl exec web -- ls -l'],
  ['cluster logs etcd -- --name other', 'cluster logs etcd --name other'],
])('under pnpm, an inner command keeps its --: %s', (typed, expected) => {
  expect(withoutSeparator(typed.split(' '), { npm_config_user_agent: 'pnpm/10.0.0' }).join(' ')).toBe(expected)
})
