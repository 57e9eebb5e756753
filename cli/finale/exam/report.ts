/** What the examination says about a failure. */
import type { ExamRun } from '#shop/exam/run.ts'
import { tellStory } from '#simulation/faults/story.ts'
import { indent, printable, wrap } from '#terminal/layout.ts'
import type { Paint } from '#terminal/paint.ts'

export function describeFailedRun({ story, violation }: ExamRun, paint: Paint, width: number): string[] {
  const { rule, message, timeline, errors } = violation!
  const section = (heading: string, lines: readonly string[]) =>
    lines.length > 0 ? ['', paint.strong(heading), ...lines.flatMap((line) => hanging(line.trim(), width))] : []
  return [
    '',
    paint.bad(`✖ A rule is broken: ${rule}.`),
    ...hanging(message.replace(/[^.?]$/, '$&.'), width),
    ...section('The faults and changes that lead there:', tellStory(story)),
    ...section('Who wrote what:', timeline),
    ...section('What the components have thrown:', errors),
  ]
}

/** @param file undefined if no single file explains the failure */
export function describeFileAtFault(file: string | undefined, paint: Paint, width: number): string[] {
  if (file === undefined) {
    const text =
      'No single file explains this failure, so it may need two of them, or their exact timing. ' +
      'Begin with the component that has made the last write.'
    return ['', ...wrap(text, width)]
  }
  const proof = 'The failure goes away with our component in its place, and stays with ours in all other places.'
  return ['', `The mistake is in ${paint.strong(file)}.`, ...wrap(proof, width)]
}

/** The lines after the first one are indented further. */
function hanging(text: string, width: number): string[] {
  const [first = '', ...rest] = wrap(printable(text), width - 4)
  return [...indent([first], 2), ...indent(rest, 4)]
}
