/** If a learner's code cannot be bundled, the message says what has become of the component. */
import { expect, it, vi } from 'vitest'
import { clusterDirectory } from '../data/cluster-directory.ts'
import { killComponent, startComponent } from './control-component.ts'

vi.mock('../components/bundle-programs.ts', () => ({
  bundlePrograms: () => Promise.reject(new Error('Build failed')),
}))
vi.mock('../processes/rights.ts', () => ({ demandRightsFor: async () => {} }))
vi.mock('../processes/running-state.ts', () => ({
  runningState: async () => ({ mine: '3', components: { running: { pid: 'none' }, stopped: { stopped: true } } }),
  switchedOffNodeOf: () => undefined,
}))

it('a kill says that the earlier code still runs, and a start that the component stays stopped', async () => {
  const directory = clusterDirectory('unused')
  await expect(killComponent(directory, 'running')).rejects.toThrow(/^Build failed\n.*still runs your earlier code/)
  await expect(startComponent(directory, 'stopped')).rejects.toThrow(/^Build failed\n.*stays stopped/)
})
