/**
 * The variable `authorizer`: checks the permissions of a request's user in an expression.
 *
 *     authorizer.group('apps').resource('deployments').namespace('default').check('create').allowed()
 *
 * Source: apiserver `pkg/cel/library/authz.go`.
 */
import { dnsLabelProblem, subdomainProblem } from '../../../validation/names.ts'
import { type CelFunction, declare } from '../types.ts'
import { Opaque, type Value } from '../values.ts'

/** The question, as far as the expression defines it. */
export interface AccessQuestion {
  readonly group: string
  readonly resource: string
  readonly subresource: string
  readonly namespace: string
  readonly name: string
  readonly path: string
  readonly verb: string
  /** "namespace:name" of a service account, to ask for it instead of the user. */
  readonly serviceAccount: string
}

export type MayDo = (question: AccessQuestion) => boolean

type CheckStage = 'Authorizer' | 'PathCheck' | 'GroupCheck' | 'ResourceCheck' | 'Decision'

const NOTHING = {
  group: '',
  resource: '',
  subresource: '',
  namespace: '',
  name: '',
  path: '',
  verb: '',
  serviceAccount: '',
}

export class Authorizer extends Opaque {
  readonly typeName: string
  readonly mayDo: MayDo
  readonly question: AccessQuestion
  readonly requestResource: Authorizer | undefined

  /** @param requestResource the question about the object of the request, as far as it is known */
  constructor(
    mayDo: MayDo,
    requestResource?: Partial<AccessQuestion>,
    stage: CheckStage = 'Authorizer',
    question: AccessQuestion = NOTHING,
  ) {
    super()
    this.typeName = `kubernetes.authorization.${stage}`
    this.mayDo = mayDo
    this.question = question
    this.requestResource =
      requestResource && new Authorizer(mayDo, undefined, 'ResourceCheck', { ...NOTHING, ...requestResource })
  }

  override field(name: string): Value | undefined {
    return name === 'requestResource' ? this.requestResource : undefined
  }

  ask(stage: CheckStage, more: Partial<AccessQuestion>): Authorizer {
    return new Authorizer(this.mayDo, undefined, stage, { ...this.question, ...more })
  }
}

/** From which stage a function of this name leads to which. */
const STEPS: readonly (readonly [keyof AccessQuestion, CheckStage, CheckStage])[] = [
  ['path', 'Authorizer', 'PathCheck'],
  ['group', 'Authorizer', 'GroupCheck'],
  ['resource', 'GroupCheck', 'ResourceCheck'],
  ['subresource', 'ResourceCheck', 'ResourceCheck'],
  ['namespace', 'ResourceCheck', 'ResourceCheck'],
  ['name', 'ResourceCheck', 'ResourceCheck'],
]
const K = 'kubernetes.authorization'

export const authorizerFunctions: readonly CelFunction[] = [
  ...STEPS.map(([name, from, to]) =>
    declare(`<${K}.${from}>.${name}(string) ${K}.${to}`, (authorizer: Authorizer, value: string) => {
      if (!value.trim() && (name === 'path' || name === 'resource')) throw new Error(`${name} must not be empty`)
      return authorizer.ask(to, { [name]: value })
    }),
  ),
  // Roles do not know selectors.
  ...['fieldSelector', 'labelSelector'].map((name) =>
    declare(`<${K}.ResourceCheck>.${name}(string) ${K}.ResourceCheck`, (authorizer: Authorizer) => authorizer),
  ),
  declare(
    `<${K}.Authorizer>.serviceAccount(string, string) ${K}.Authorizer`,
    (authorizer: Authorizer, namespace: string, name: string) => {
      if (dnsLabelProblem(namespace)) throw new Error('Invalid service account namespace')
      if (subdomainProblem(name)) throw new Error('Invalid service account name')
      return authorizer.ask('Authorizer', { serviceAccount: `${namespace}:${name}` })
    },
  ),
  ...['PathCheck', 'ResourceCheck'].map((stage) =>
    declare(`<${K}.${stage}>.check(string) ${K}.Decision`, (authorizer: Authorizer, verb: string) =>
      authorizer.ask('Decision', { verb }),
    ),
  ),
  declare(`<${K}.Decision>.allowed() bool`, ({ mayDo, question }: Authorizer) => mayDo(question)),
  declare(`<${K}.Decision>.reason() string`, () => ''),
  declare(`<${K}.Decision>.errored() bool`, () => false),
  declare(`<${K}.Decision>.error() string`, () => ''),
]
