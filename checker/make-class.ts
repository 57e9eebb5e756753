/**
 * Makes a class to try the checker on: `node --import tsx checker/make-class.ts DIR 60`.
 *
 * In each lab a student has solved everything, the first half of it, everything but one classic mistake, or nothing; the next student
 * is one further in this round. The same call makes the same class.
 */
import { cpSync, mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { type Lab, readCatalog } from '#course/catalog.ts'
import { type Mutant, readMutants } from '#course/mutants.ts'
import { repositoryRoot } from '#kit/repository-root.ts'
import { listFiles } from '#kit/system/file-tree.ts'

const ROUND = ['solved', 'half', 'mistaken', 'nothing'] as const

/** Returns the folders of the students. */
export function makeClass(root: string, folder: string, size: number): string[] {
  const labs = readCatalog(root)
  const mutants = readMutants(root, labs).mutants.filter(({ hangs, file }) => !hangs && file.startsWith('solutions/'))
  return Array.from({ length: size }, (_, index) => {
    const student = join(folder, `student-${String(index + 1).padStart(2, '0')}`)
    for (const lab of labs) {
      const known = mutants.filter((mutant) => mutant.lab === lab)
      const mutant = known[Math.floor(index / ROUND.length) % Math.max(1, known.length)]
      writeLab(root, lab, join(student, 'labs', lab.name, 'src'), ROUND[(index + lab.number) % ROUND.length]!, mutant)
    }
    return student
  })
}

function writeLab(
  root: string,
  lab: Lab,
  src: string,
  state: (typeof ROUND)[number],
  mutant: Mutant | undefined,
): void {
  mkdirSync(src, { recursive: true })
  if (state === 'nothing') return
  const later = lab.steps.slice(Math.ceil(lab.steps.length / 2)).flatMap((step) => step.files)
  for (const path of listFiles(join(root, 'solutions', lab.name))) {
    if (state === 'half' && later.includes(path)) continue
    mkdirSync(dirname(join(src, path)), { recursive: true })
    cpSync(join(root, 'solutions', lab.name, path), join(src, path))
  }
  if (state !== 'mistaken' || !mutant) return
  writeFileSync(join(src, mutant.file.slice(`solutions/${lab.name}/`.length)), mutant.source)
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const [folder = 'class', size = '60'] = process.argv.slice(2)
  console.log(`${makeClass(repositoryRoot, folder, Number(size)).length} students in ${folder}`)
}
