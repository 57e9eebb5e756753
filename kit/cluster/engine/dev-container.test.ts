import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { repositoryRoot } from '#kit/repository-root.ts'
import { COMMAND_PACKAGE, PACKAGES } from './ensure-docker-engine.ts'

it('the dev container has what a cluster needs, and kubectl, which "npm start" tells people to use', () => {
  const settings = readFileSync(join(repositoryRoot, '.devcontainer/devcontainer.json'), 'utf8')
  const [, installed = ''] = /apt-get install ([^&]+)/.exec(settings) ?? []
  expect(installed.split(' ')).toEqual(expect.arrayContaining([...PACKAGES, COMMAND_PACKAGE, 'kubernetes-client']))
})
