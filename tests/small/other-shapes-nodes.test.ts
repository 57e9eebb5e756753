/**
 * The scenes of labs 3 to 6 ask for no design: solutions of another shape pass them.
 *
 * @module-tag slow
 */
import { describe } from 'vitest'
import { testScenes } from '#simulation/judge/test-scenes.ts'
import { stagesOf as schedulerStages } from '../../labs/03-scheduler/tests/small-scenes.ts'
import { stagesOf as deploymentStages } from '../../labs/04-controllers/tests/deployments/stages.ts'
import { stagesOf as controllerStages } from '../../labs/04-controllers/tests/small/stages.ts'
import { stagesOf as kubeletStages } from '../../labs/05-kubelet/tests/small/stages.ts'
import { stagesOf as proxyStages } from '../../labs/06-kube-proxy/tests/small-scenes.ts'
import { runControllers } from './other-controllers.ts'
import { runDeployments } from './other-deployments.ts'
import { runKubelet } from './other-kubelet.ts'
import { runProxy } from './other-proxy.ts'
import { runScheduler } from './other-scheduler.ts'
import { withSampledSeeds } from './sampled-seeds.ts'
import { runKubelet as runSecondKubelet } from './second-kubelet.ts'
import { runScheduler as runSecondScheduler } from './second-scheduler.ts'

describe('another scheduler', () => testScenes(withSampledSeeds(schedulerStages(runScheduler))))
describe('a second scheduler', () => testScenes(withSampledSeeds(schedulerStages(runSecondScheduler))))
describe('other controllers', () => testScenes(withSampledSeeds(controllerStages(runControllers))))
describe('another Deployment controller', () => testScenes(withSampledSeeds(deploymentStages(runDeployments))))
describe('another kubelet', () => testScenes(withSampledSeeds(kubeletStages(runKubelet))))
describe('a second kubelet', () => testScenes(withSampledSeeds(kubeletStages(runSecondKubelet))))
describe('another proxy', () => testScenes(withSampledSeeds(proxyStages(runProxy))))
