/**
 * The two places at which we tell a learner to begin. The help, `npm run lab` and the site take the words from here, and
 * a test holds the README and the book against them. Plain JavaScript, because the help is shown before anything is
 * installed.
 */
export const TO_LESSONS = { words: 'If Kubernetes is new to you, begin with the lessons', command: 'npm run lesson' }
export const TO_LAB = {
  words: 'Otherwise, begin with lab 3, the scheduler',
  command: 'npm run lab 3',
  folder: '03-scheduler',
}

export const WAYS_IN = [TO_LESSONS, TO_LAB].map(({ words, command }) => `${words}: ${command}`)
