/** A judge that knows right code by its text. */
import { posix } from 'node:path'
import { gradeLab } from '../../../checker/judge/judge.ts'
import type { judgeSubmission } from '../../../checker/judge/judge-submission.ts'

/** A step passes if none of its files is a stub or says "wrong", and each finds what it imports from a helper. */
const judge: typeof judgeSubmission = async (submission, labs, _options, judged) => {
  for (const lab of labs) {
    const code = submission.labs.get(lab.name)!
    const steps = lab.steps.map(({ id, files }) => {
      const written = files.filter((path) => code.has(path) && !code.get(path)!.includes('new NotImplemented('))
      let isRight = written.length === files.length
      let detail = ''
      for (const path of written) {
        const [, name, from] = /^import \{ (of\w+) \} from '(.+)'$/.exec(code.get(path)!) ?? []
        const helper = from && code.get(posix.join(posix.dirname(path), from))
        if (from && helper === undefined) detail = `Could not resolve "${from}"`
        if (code.get(path)!.startsWith('// wrong') || (name && !helper?.includes(name))) isRight = false
      }
      const status = isRight ? 'passed' : written.length > 0 ? 'wrong' : 'not begun'
      return { step: id, status, passed: Number(isRight), total: 1, detail, report: '' } as const
    })
    judged(gradeLab(lab, { steps }))
  }
}

export const STAND_INS = { judgeSubmission: judge, kit: '', parts: { root: '', stubs: new Map(), exports: new Map() } }
