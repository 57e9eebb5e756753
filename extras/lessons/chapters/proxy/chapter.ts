/** What the proxy's lessons run: the scenes of step 6.14, a few that send packets one by one, and the picture. */

import { scenesIn } from '#simulation/judge/scenes.ts'
import { stagesOf } from '../../../../labs/06-kube-proxy/tests/small-scenes.ts'
import type { KubeProxy, ProxyWorld } from '../../../../labs/06-kube-proxy/tests/small-world.ts'
import type { ChapterProgram } from '../../engine/play-lesson.ts'
import { draw } from './draw.ts'
import { PacketWorld } from './packet-world.ts'
import { routeScenes } from './scenes/route-scenes.ts'
import { shareScenes } from './scenes/share-scenes.ts'
import { writeScenes } from './scenes/write-scenes.ts'

export const program: ChapterProgram<{ runProxy: KubeProxy }, ProxyWorld> = {
  entry: 'runProxy',
  stepScenes: ({ runProxy }) => Object.values(stagesOf(runProxy)).flat(),
  lessonScenes({ runProxy }) {
    const scene = scenesIn((judge) => new PacketWorld(judge, runProxy))
    return [...routeScenes(scene), ...shareScenes(scene), ...writeScenes(scene)]
  },
  draw,
}
