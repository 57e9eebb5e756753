/** A question in a terminal. */
import type { Question } from '../engine/lesson.ts'
import type { Inputs } from './inputs.ts'
import { printQuestion, printText } from './lesson-screen.ts'

/** Resolves with the index of the answer. Without a keyboard, there is none. */
export async function ask(inputs: Inputs, question: Question): Promise<number | undefined> {
  printQuestion(question)
  for (;;) {
    printText('Type the number of your answer, and press Enter.')
    let input = await inputs.next()
    while (input === 'saved') input = await inputs.next()
    if (input === 'end') return undefined
    if (input.line === 'q') process.exit(1)
    const answer = Number(input.line) - 1
    if (question.answers[answer] !== undefined) return answer
  }
}
