/** What the proxy's lessons run: the scenes of step 6.14, a few that send packets one by one, and the picture. */
import type { ChapterProgram } from '#course/lessons/play-lesson.ts'
import { scenesIn } from '#simulation/judge/scenes.ts'
import { stagesOf } from '../../tests/small-scenes.ts'
import type { KubeProxy, ProxyWorld } from '../../tests/small-world.ts'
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
