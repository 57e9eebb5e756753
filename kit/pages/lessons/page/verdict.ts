/** The verdict about a run, in words. */
import { describePass, type Lesson } from '#course/lessons/lesson.ts'
import { withInlineCode } from '../../editor/page/inline-code.ts'
import { html } from '../../elements.ts'
import type { PlayedCode } from '../run-lesson.ts'

export type Outcome = 'passed' | 'failed'

export function outcomeOf(played: PlayedCode): Outcome {
  return 'run' in played && !played.run.failure ? 'passed' : 'failed'
}

/** @param isOwn whether the learner's code has run, and not a checkpoint */
export function describeRun(played: PlayedCode, lesson: Lesson, isOwn: boolean): HTMLElement[] {
  if ('problem' in played) return [sentence('Your code cannot run.', played.problem)]
  const { failure, title, scenario, rule, sceneCount } = played.run
  const printed =
    played.printed.length > 0 ? [folded('Your code has printed', html('pre', {}, played.printed.join('\n')))] : []
  if (!failure) {
    return [sentence(isOwn ? 'Passed.' : 'The checkpoint passes.', describePass(lesson, sceneCount)), ...printed]
  }
  const isOtherScene = title !== lesson.scene
  return [
    sentence(isOwn ? 'Not yet.' : 'The checkpoint before this lesson fails.', failure.message),
    ...(failure.thrown ? [html('p', {}, `It threw ${failure.thrown}`)] : []),
    ...(isOtherScene ? [html('p', {}, `The scene of this lesson goes well. This is another one. ${scenario}`)] : []),
    isOtherScene
      ? html('p', {}, `The rule: ${rule}`)
      : folded('The scene and its rule', html('p', {}, scenario), html('p', {}, rule)),
    ...printed,
  ]
}

/** The lines of the learner's file to mark, and what to write beside the first one. */
export function marksOf(played: PlayedCode): { readonly lines: readonly number[]; readonly label: string } {
  if ('problem' in played) return { lines: played.lines, label: 'the error is here' }
  const { lines = [], isThrownThere } = played.run.failure ?? {}
  return { lines, label: isThrownThere ? 'this line threw' : 'this call broke the rule' }
}

function sentence(lead: string, text: string): HTMLElement {
  return html('p', {}, html('b', {}, lead), ' ', ...withInlineCode(text))
}

function folded(summary: string, ...content: HTMLElement[]): HTMLElement {
  return html('details', {}, html('summary', {}, summary), ...content)
}
