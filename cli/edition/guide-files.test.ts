import { expect, it } from 'vitest'
import { withoutUnansweredQuestions } from './guide-files.ts'

it('leaves no empty heading in the index, and no link to one', () => {
  const index = [
    'Topics:\n[Errors](#errors) ·\n[DNS](#dns)',
    '## Errors',
    '### Of pods\n\n- [Pending](lab-3.md)\n- OOMKilled',
    '### Of the network\n\n- NXDOMAIN',
    '## DNS\n\n- What is ndots?\n',
  ]
  expect(withoutUnansweredQuestions(index.join('\n\n'))).toBe(
    'Topics:\n[Errors](#errors)\n\n## Errors\n\n### Of pods\n\n- [Pending](lab-3.md)\n\n',
  )
})
