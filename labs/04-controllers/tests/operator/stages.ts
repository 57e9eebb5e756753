/**
 * The scenes of step 4.19. In the first five stages, the operator meets no fault of its own, and each stage needs only
 * what those before it ask for. The last three have the faults that break real operators.
 *
 * Source: Sun and others, "Automatic Reliability Testing for Cluster Management Controllers" (Sieve, OSDI 2022).
 */
import type { Stages } from '#simulation/judge/scenes.ts'
import { childrenScenes } from './children-scenes.ts'
import { crashScenes } from './crash-scenes.ts'
import { definitionScenes } from './definition-scenes.ts'
import { finalizerScenes } from './finalizer-scenes.ts'
import { missedEventScenes } from './missed-event-scenes.ts'
import { restScenes } from './rest-scenes.ts'
import { staleScenes } from './stale-scenes.ts'
import { statusScenes } from './status-scenes.ts'
import type { StartOperator } from './world.ts'

export function stagesOf(start: StartOperator): Stages {
  return {
    'A definition': definitionScenes(start),
    Children: childrenScenes(start),
    Status: statusScenes(start),
    'A finalizer': finalizerScenes(start),
    'At rest': restScenes(start),
    'A crash between two writes': crashScenes(start),
    'A stale view': staleScenes(start),
    'A missed event': missedEventScenes(start),
  }
}
