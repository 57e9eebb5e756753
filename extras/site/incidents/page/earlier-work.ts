/** The ways back to earlier work on an incident: the versions of this game, and the games with other seeds. */

import { seedOf } from '#incidents/hand-in.ts'
import { html } from '#pages/elements.ts'
import { highlighted } from '../../code/page/code-view.ts'
import { begunSeeds, folderOf, type Game, readGame, terminalFilesOf } from '../../saved-work/page/saved-game.ts'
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
  const links = others.flatMap((seed) => [' ', linkTo({ ...game, seed })])
  const seeds = html('p', { id: 'other-seeds' }, 'You also have work on this incident with another seed:', ...links)
  return [versions.element, ...(others.length > 0 ? [seeds] : []), createStorageWarning()]
}

/** The link shows the seed as the player has typed it. */
function linkTo(game: Game): HTMLElement {
  const { seedText } = readGame(game)
  const seed = seedText && seedOf(seedText) === game.seed ? seedText : String(game.seed)
  return html('a', { href: `#${new URLSearchParams({ seed })}` }, seed)
}
