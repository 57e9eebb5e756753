/** The text of `shop.yaml`, with the differences that the lessons need. */
import { SHOP_PORT, shopImage } from '../../../kit/examples/shop/releases.ts'

type Labels = Readonly<Record<string, string>>

export interface DeploymentText {
  readonly name?: string
  readonly replicas?: number
  /** Of the pods. Default: `app` with the name. */
  readonly labels?: Labels
  readonly image?: string
  readonly env?: Labels
  readonly requests?: Labels
  readonly hasProbe?: boolean
}

export interface ServiceText {
  readonly selector?: Labels
  readonly targetPort?: number
}

/** A Deployment and a Service. */
export function manifest(options: DeploymentText & ServiceText = {}): string {
  return `${deploymentText(options)}---\n${serviceText(options)}`
}

/** A comment for each block, in the order of the lines. */
const EXPLANATIONS = [
  ['metadata:', 'its name'],
  ['spec:', 'its desired state'],
  ['selector:', 'the labels of its pods'],
  ['template:', 'what each pod is like'],
  ['metadata:', 'about the pod'],
  ['labels:', 'for selectors'],
  ['spec:', 'what the pod runs'],
  ['containers:', 'its programs'],
  ['---', 'the next object'],
  ['metadata:', 'its name'],
  ['spec:', 'its desired state'],
  ['selector:', 'the pods it leads to'],
  ['ports:', "its port, and the pods'"],
]

/** For the first lesson. */
export function withExplanations(text: string): string {
  return EXPLANATIONS.reduce((explained, [key, words]) => explained.replace(`${key}\n`, `${key} # ${words}\n`), text)
}

export function deploymentText(options: DeploymentText = {}): string {
  const { name = 'shop', replicas = 3, labels = { app: name } } = options
  return textOf([
    'apiVersion: apps/v1',
    'kind: Deployment',
    'metadata:',
    `  name: ${name}`,
    'spec:',
    `  replicas: ${replicas}`,
    '  selector:',
    '    matchLabels:',
    `      app: ${name}`,
    '  template:',
    '    metadata:',
    '      labels:',
    ...indented(8, fields(labels)),
    '    spec:',
    '      containers:',
    `        - name: ${name}`,
    ...indented(10, containerLines(options)),
  ])
}

function serviceText({ selector = { app: 'shop' }, targetPort = SHOP_PORT }: ServiceText = {}): string {
  return textOf([
    'apiVersion: v1',
    'kind: Service',
    'metadata:',
    '  name: shop',
    'spec:',
    '  selector:',
    ...indented(4, fields(selector)),
    '  ports:',
    '    - port: 80',
    `      targetPort: ${targetPort}`,
  ])
}

function containerLines({ image = shopImage(1), env, requests, hasProbe }: DeploymentText): string[] {
  const lines = [`image: ${image}`]
  if (env) lines.push('env:')
  for (const [name, value] of Object.entries(env ?? {})) lines.push(`  - name: ${name}`, `    value: ${value}`)
  if (requests) lines.push('resources:', '  requests:', ...indented(4, fields(requests)))
  if (hasProbe) lines.push('readinessProbe:', '  tcpSocket:', `    port: ${SHOP_PORT}`)
  return lines
}

function fields(labels: Labels): string[] {
  return Object.entries(labels).map(([name, value]) => `${name}: ${value}`)
}

function indented(spaces: number, lines: readonly string[]): string[] {
  return lines.map((line) => ' '.repeat(spaces) + line)
}

function textOf(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`
}
