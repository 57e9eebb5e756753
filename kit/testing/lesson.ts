/** The earlier names of `lab-test.ts`. Instructors' own tests import them. */
export {
  type LabTestContext as LessonContext,
  labTest as lesson,
  leaveWhenFailing,
  type TestTexts as Lesson,
} from './lab-test.ts'
