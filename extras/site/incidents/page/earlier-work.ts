/** The ways back to earlier work on an incident: the versions of this game, and the games with other seeds. */

import { html } from '#pages/elements.ts'
import { highlighted } from '../../code/page/code-view.ts'
import { begunSeeds, folderOf, type Game, terminalFilesOf } from '../../saved-work/page/saved-game.ts'
import { replaceFile } from '../../saved-work/page/saved-work.ts'
import { createStorageWarning } from '../../saved-work/page/storage-notice.ts'
import { listVersions } from '../../saved-work/page/version-list.ts'
import { isCluster } from '../../saved-work/page/versions.ts'
import { movesOf, parseGame } from '../../saved-work/parse-game.ts'
import type { RunningGame } from './running-game.ts'

export function earlierWork(game: Game, running: RunningGame): HTMLElement[] {
  const versions = listVersions({
    includes: ({ path }) => path.startsWith(folderOf(game)),
    restore(version) {
      if (!isCluster(version)) return replaceFile(version.path, version, 'an earlier version')
      const earlier = terminalFilesOf(game).takeFrom(parseGame(version.text).game)
      running.replace(movesOf(earlier), 'The earlier cluster continues.')
    },
    drawCode: highlighted,
  })
  const others = begunSeeds(game.incident).filter((seed) => seed !== game.seed)
  const links = others.flatMap((seed) => [' ', html('a', { href: `#seed=${seed}` }, String(seed))])
  const seeds = html('p', { id: 'other-seeds' }, 'You also have work on this incident with another seed:', ...links)
  return [versions.element, ...(others.length > 0 ? [seeds] : []), createStorageWarning()]
}
