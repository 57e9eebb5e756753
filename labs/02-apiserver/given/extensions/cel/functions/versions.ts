/**
 * Semantic versions, such as "1.2.3-beta.1".
 *
 * Source: apiserver `pkg/cel/library/semverlib.go`.
 */
import { compareVersions, validateStrict } from 'compare-versions'
import { type CelFunction, declare } from '../types.ts'
import { Opaque } from '../values.ts'

const SEMVER = 'kubernetes.Semver'

class Version extends Opaque {
  readonly typeName = SEMVER
  /** Without the build, which has no effect on the order. */
  override readonly text: string

  constructor(text: string) {
    super()
    if (!validateStrict(text)) throw new Error(`invalid semantic version: ${JSON.stringify(text)}`)
    this.text = text.split('+')[0]!
  }
}

/** "1.2.0" for "v01.2". */
function normalized(text: string): string {
  const [, numbers, rest = ''] = /^v?(\d+(?:\.\d+){0,2})(.*)$/s.exec(text) ?? []
  const parts = numbers?.split('.').map(BigInt) ?? []
  // Only a version with all three numbers may have a suffix.
  if (parts.length === 0 || (parts.length < 3 && rest)) return text
  return [...parts, 0, 0].slice(0, 3).join('.') + rest
}

const read = (text: string, mayNormalize = false) => (mayNormalize ? normalized(text) : text)
const compare = (a: Version, b: Version) => BigInt(compareVersions(a.text, b.text))

export const versionFunctions: readonly CelFunction[] = [
  ...['string', 'string, bool'].flatMap((operands) => [
    declare(`semver(${operands}) ${SEMVER}`, (text: string, isLax?: boolean) => new Version(read(text, isLax))),
    declare(`isSemver(${operands}) bool`, (text: string, isLax?: boolean) => validateStrict(read(text, isLax))),
  ]),
  ...['major', 'minor', 'patch'].map((name, index) =>
    declare(`<${SEMVER}>.${name}() int`, ({ text }: Version) => BigInt(text.split(/[.-]/)[index]!)),
  ),
  declare(`<${SEMVER}>.compareTo(${SEMVER}) int`, compare),
  declare(`<${SEMVER}>.isGreaterThan(${SEMVER}) bool`, (a: Version, b: Version) => compare(a, b) > 0),
  declare(`<${SEMVER}>.isLessThan(${SEMVER}) bool`, (a: Version, b: Version) => compare(a, b) < 0),
]
