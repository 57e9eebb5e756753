/** Fills in the table of `docs/empty-files.md`: the steps in their order, with the size of our files. */
import { emptyFileSteps, guideSection, type Lab } from '#course/catalog.ts'

const STEPS = /(<!-- steps -->\n)[\s\S]*?(<!-- \/steps -->)/

export function fillEmptyFilesPage(page: string, labs: readonly Lab[]): string {
  const rows = emptyFileSteps(labs).map((step) => {
    const lab = labs.find(({ steps }) => steps.includes(step))!
    const link = `[${step.id} ${step.title}](../${guideSection(lab, step)})`
    return `| ${link} | \`${step.files[0]}\` | ${step.size?.lines} | ${step.hours} |`
  })
  const table = ['| step | your file | lines of our solution | hours |', '|---|---|---|---|', ...rows].join('\n')
  return page.replace(STEPS, (_, begin: string, end: string) => `${begin}\n${table}\n\n${end}`)
}
