/** The lessons as the checker sees them: a tutorial that leads through the steps of the small components. */
import { counted } from '#kit/counted.ts'
import type { Tutorial } from '../../../checker/add-ons/tutorial.ts'
import { groupByWork } from '../../../checker/intake/deliveries.ts'
import { readChapters } from '../engine/read-chapters.ts'
import { withLessonHistory } from './lesson-history.ts'
import { progressOf, shareOf } from './lesson-progress.ts'
import { lessonsSection } from './lessons-section.ts'
import { chaptersOf, checkpointSection, findLikeCheckpoints } from './like-checkpoints.ts'
import { progressSection } from './progress-section.ts'
import { LESSON_RECORD, lessonRecordsOf } from './submitted-record.ts'

export function createTutorial(root: string): Tutorial {
  const chapters = readChapters(root)
  return {
    steps: chapters.map(({ step }) => step),
    judge: 'extras/lessons/grading/judge-lessons.ts',
    recordFile: LESSON_RECORD,
    shareOf,
    progressOf,
    readRecords: (deliveries, labs) => withLessonHistory(root, deliveries, labs),
    offeredCode: (lab) => chaptersOf(root, lab).flatMap(({ checkpoints }) => checkpoints),
    async prepareSections({ labs, deliveries, authors }, signal) {
      const pairs = await findLikeCheckpoints(root, labs, authors, signal)
      // The members of a group count once.
      const records = groupByWork(deliveries)
        .map(([first]) => lessonRecordsOf(first))
        .filter((each) => each !== undefined)
      return (rows) => {
        const grades = rows.map(({ grade }) => grade)
        return {
          progress: progressSection(rows),
          end: lessonsSection({ chapters, records }, grades),
          copies: checkpointSection(pairs),
          copiesLink: pairs.length > 0 ? `Like a checkpoint: ${counted(pairs.length, 'file')}` : '',
        }
      }
    },
  }
}
