import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { clusterDirectory, createDirectories } from '#cluster/data/cluster-directory.ts'
import { repositoryRoot } from '#kit/repository-root.ts'

it.each([
  ['small', [], {}, /--delete-data --name default\n.*--delete-data --name small$/m],
  ['demo', [], {}, /Say which cluster you mean/],
  ['demo', ['--name', 'demo', '--name', 'default'], {}, /--name is given twice/],
  ['demo', ['--name', 'default'], { npm_config_dry_run: 'true' }, /--dry-run.*Nothing has changed/s],
])('beside the cluster %s, "down --delete-data" with %j and %j deletes nothing', (other, args, variables, refusal) => {
  const cwd = mkdtempSync(join(tmpdir(), 'demand-name-'))
  onTestFinished(() => rmSync(cwd, { recursive: true }))
  const clusters = ['default', other].map((name) => clusterDirectory(name, cwd))
  for (const cluster of clusters) createDirectories(cluster)
  const command = [join(repositoryRoot, 'cli/start.mjs'), 'cluster', 'down', '--delete-data', ...args]
  const env = { ...process.env, ...variables, DOCKER_HOST: `unix://${join(cwd, 'no-engine')}` }
  const { status, stderr } = spawnSync(process.execPath, command, { cwd, env, encoding: 'utf8' })
  expect(stderr).toMatch(refusal)
  expect(status).not.toBe(0)
  expect(clusters.filter(({ data }) => !existsSync(data))).toEqual([])
})
