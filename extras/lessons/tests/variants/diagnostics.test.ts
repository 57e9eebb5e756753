/**
 * A beginner's mistakes, each as an edit of a small component, and what the learner is told about them.
 *
 * @module-tag slow
 */
import { describe, expect, it } from 'vitest'
import { readDiagnostics } from '#course/diagnostics/read-diagnostics.ts'
import { repositoryRoot as root } from '#kit/repository-root.ts'
import { readCheckpoints } from '../../engine/checkpoints.ts'
import type { Lesson } from '../../engine/lesson.ts'
import { stuckIn } from '../../engine/played.ts'
import { readChapters } from '../../engine/read-chapters.ts'
import { type Paragraph, textForHelper, verdictOf } from '../../engine/verdict.ts'
import { playAndRead } from './play-and-read.ts'

const GIVEN = `import type { Node, Pod, Stored } from '#kit/api/objects.ts'
import { type Resource, resources } from '#kit/api/resources.ts'
import { pause } from '#kit/contracts/clock.ts'
import type { Context } from '#kit/contracts/component-context.ts'

export async function runScheduler({ client, clock, signal }: Context) {
  async function bind(pod: Stored<Pod>, name: string) {
    const binding = { target: { name } }
    await client.create(resources.pods, binding, { name: pod.metadata.name, subresource: 'binding' })
  }
`
const SCHEDULER = `${GIVEN}
  async function cache<T>(resource: Resource) {
    const objects = new Map<string, Stored<T>>()
    async function listAndWatch() {
      const { items, resourceVersion } = await client.list<T>(resource)
      for (const item of items) objects.set(item.metadata.name, item)
      for await (const { type, object } of client.watch<T>(resource, { resourceVersion }, signal)) {
        if (type === 'DELETED') objects.delete(object.metadata.name)
        else objects.set(object.metadata.name, object)
      }
    }
    void listAndWatch()
    return () => [...objects.values()]
  }
  const pods = await cache<Pod>(resources.pods)
  const nodes = await cache<Node>(resources.nodes)
  function choose(pod: Pod) {
    const isFree = (name: string) => pods().every(({ spec }) => spec?.nodeName !== name)
    const ready = nodes().filter((node) => node.status?.conditions?.at(-1)?.status === 'True')
    return pod.spec?.nodeName ? undefined : ready.map((node) => node.metadata.name).find(isFree)
  }
  while (!signal.aborted) {
    await pause(clock, 1_000, signal)
    for (const pod of pods()) {
      const node = choose(pod)
      if (node) await bind(pod, node)
    }
  }
}
`
const chapters = readChapters(root)
const chapterOf = (id: string) => chapters.find((chapter) => chapter.id === id)!
const scheduler = chapterOf('scheduler')
const lessonWith = (scene: string): Lesson => ({ ...scheduler.lessons[0]!, scene, failsWith: 'never matches' })
const FIRST_POD = lessonWith('a pod gets a node')

type Edit = readonly [from: string | RegExp, to: string]

function play(edits: readonly Edit[], lesson = FIRST_POD) {
  const text = edits.reduce((code, [from, to]) => {
    expect(code).toMatch(from)
    return code.replace(from, to)
  }, SCHEDULER)
  return playAndRead(scheduler, lesson, text, GIVEN)
}

/** A line for each paragraph, with the code that it quotes after an `@`. */
function textOf(said: readonly Paragraph[]): string {
  const lineOf = ({ lead, text, places = [] }: Paragraph) => [
    lead?.text,
    text,
    ...places.map(({ code }) => `@ ${code}`),
  ]
  return said.map((paragraph) => lineOf(paragraph).join(' ').trim()).join('\n')
}

const saidAbout = async (...edits: Edit[]) => textOf((await play(edits)).said)

describe('a mistake in code that passes is a note', () => {
  it('and right code has none, also with `void`', async () => {
    expect(await saidAbout()).toBe('Passed. The scene goes well.')
    expect(await saidAbout(['await bind', 'void bind'])).toBe('Passed. The scene goes well.')
  })

  it.each<[string, Edit, RegExp]>([
    ['a missing await', ['await bind', 'bind'], /`await` is missing before `bind\(…\)`.* @ if \(node\) bind/],
    ['forEach(async …)', ['await bind(pod, node)', '[pod].forEach(async () => bind(pod, node))'], /`forEach` does not/],
    ['map(async …)', ['await bind(pod, node)', '[pod].map(() => bind(pod, node))'], /Promise\.all/],
    ['a promise as a condition', ['if (node) await', 'if (node && bind(pod, node)) continue //'], /you get a promise/],
    ['the real clock', ['const node =', 'Date.now(); const node ='], /`Date.now` uses real time.*`clock.now\(\)`/],
    ['a changed object', ['const node =', 'pod.status!.phase = "x"\nconst node ='], /only lent.* @ pod.status!.phase/],
    ['a changed list', ['const node =', 'pod.spec?.containers?.reverse()\nconst node ='], /only lent.* @ pod.spec/],
    ['a shallow copy', ['const node =', 'delete { ...pod }.metadata.labels\nconst node ='], /only lent/],
  ])('%s', async (_, edit, note) => {
    const [verdict, ...notes] = (await saidAbout(edit)).split('\n')
    expect(verdict).toMatch(/^Passed/)
    expect(notes).toEqual([expect.stringMatching(note)])
  })

  it('a changed `old` in an edit of the API server', async () => {
    const chapter = chapterOf('api-server')
    const solution = readCheckpoints(root, chapter).at(-1)!
    const text = solution.replace(/return \{ \.\.\.old, status: (.*) \}/, 'return Object.assign(old, { status: $1 })')
    const { said } = await playAndRead(chapter, chapter.lessons.at(-1)!, text)
    expect(textOf(said)).toMatch(/changes `old`, which is only lent.* @ .*Object.assign/)
  })

  it('but a copy may be changed', async () => {
    expect(await saidAbout(['const node =', 'structuredClone(pod).status = {}\nconst node ='])).not.toContain('Note')
  })
})

it.each<[string, Edit, RegExp]>([
  ['for … in', ['pod of pods', 'pod in pods'], /`for … of` gives its items. @ for/],
  ['a word in small letters', ["'True'", "'true'"], /the string 'True'.* never 'true'/],
  [
    'a callback without return',
    ['=> spec?.nodeName !== name', '=> { spec?.nodeName !== name }'],
    /give to `every` returns nothing/,
  ],
  ['a comparison without effect', ['const node =', 'pod.kind === "Pod"\nconst node ='], /Is a `return` missing/],
  ['a function that is not called', ['void listAndWatch()', 'void listAndWatch'], /does not call it/],
  ['= for ===', ["type === 'DELETED'", 'pods.length = 0'], /To compare, write `===`/],
  ['quotes for backticks', ['bind(pod, node)', `bind(pod, '\${node}')`], /between backticks/],
  ['a promise as an argument', ['bind(pod, node)', 'bind(pod, Promise.resolve(node))'], /you get a promise/],
])('%s gets a note', async (_, edit, note) => {
  expect(await saidAbout(edit)).toMatch(note)
})

describe('a real timer', () => {
  it('is named with the line at which the code waits for it', async () => {
    const said = await saidAbout([
      'await pause(clock, 1_000, signal)',
      'await new Promise((go) => setTimeout(go, 1e9).unref())',
    ])
    expect(said).toMatch(/waiting at line 33 since 0.0 s. @ await new Promise/)
    expect(said).toMatch(/`setTimeout` uses real time.*await pause\(clock, ms, signal\)/)
  })

  it.each([
    [
      "import { setTimeout as delay } from 'node:timers/promises'",
      'await delay(1)',
      '`setTimeout` of node:timers/promises',
    ],
    ["import timers from 'timers'", 'timers.setInterval(go, 1)', '`setInterval` of node:timers'],
    ['', 'console.log(Temporal.Now.instant())', '`Temporal.Now.instant`'],
    ['', 'console.log(new Date(), new Date(0))', '`new Date()`'],
  ])('is named in each of its forms: %s %s', (imports, call, name) => {
    const text = `${imports}\nexport async function startMember(go: () => void) {\n  ${call}\n}`
    const notes = readDiagnostics(root, { file: chapterOf('etcd').file, text }, true)
    expect(notes).toEqual([{ text: expect.stringContaining(`${name} uses real time`), lines: [3] }])
  })

  it('does not recommend `pause` in a chapter that has none', () => {
    const text = 'export function startMember({ clock }: { clock: object }) {\n  setInterval(() => clock, 100)\n}'
    const notes = readDiagnostics(root, { file: chapterOf('etcd').file, text }, true)
    expect(notes).toEqual([{ text: expect.stringMatching(/simulated.*Use `clock.setTimer/), lines: [2] }])
  })
})

describe('a type error', () => {
  const UNTYPED: Edit = ['choose(pod: Pod)', 'choose(pod)']

  it('is shown if it can be the cause, and a missing annotation is not', async () => {
    const said = await saidAbout(UNTYPED, ['?.conditions?', '?.condition?'], ['pod.spec?.', 'pods()[0].spec.'])
    expect(said.match(/TypeScript.*/g)).toEqual([expect.stringContaining("Did you mean 'conditions'?")])
  })

  it('is not shown for code that passes', async () => {
    expect(await saidAbout(UNTYPED, ['const node =', 'pod.nothing\nconst node ='])).not.toContain('Note')
  })

  it('is not needed to name `true` for "True"', async () => {
    const said = await saidAbout(UNTYPED, ['(node) => node.status', '(node: any) => node.status'], ["'True'", 'true'])
    expect(said.match(/Note.*/g)).toEqual([expect.stringMatching(/It is never true. @ const ready/)])
  })
})

it.each<[string, Edit, RegExp]>([
  [
    'a curly quote',
    ['bind(pod, node)', 'bind(pod, ‘node-1’)'],
    /small-scheduler.ts .* line 36\..* curly quote, ‘. Type ' instead. @ if/,
  ],
  [
    'a zero-width space',
    ['const node =', 'const\u200b node ='],
    /small-scheduler.ts .* line 35\..* zero-width space \(U\+200B\)/,
  ],
  [
    'a stray await',
    ['= nodes()', '= await nodes()'],
    /small-scheduler.ts .* line 29\..* not `async`.* @ const ready = await/,
  ],
  [
    'a missing brace',
    ['object)\n      }\n', 'object)\n'],
    /small-scheduler.ts .* line 17\..* `}` is missing.* @ for await/,
  ],
  [
    'a brace too many',
    ['(node) await bind(pod, node)', '(node) await bind(pod, node)\n      }'],
    /small-scheduler.ts .* line 37\..* too many/,
  ],
  [
    'a name declared twice',
    ['const nodes', 'const pods'],
    /small-scheduler.ts .* line 26\..* 'pods' has already been declared. @ const/,
  ],
  ['a wrong import', ['{ pause }', '{ pause as sleep, paus as pause }'], /paus.* @ import \{ pause as/],
])('%s keeps the code from running, and has its line', async (_, edit, message) => {
  const said = await saidAbout(edit)
  expect(said).toMatch(/^Your code cannot run/)
  expect(said).toMatch(message)
})

describe('if something does not happen, the verdict says what the code did instead', () => {
  it('it has returned', async () => {
    expect(await saidAbout(['while (!signal.aborted)', 'if (false)'])).toContain('Your function returned at 0.0 s')
  })

  it('it awaits the watch', async () => {
    const said = await saidAbout(['void listAndWatch', 'await listAndWatch'])
    expect(said).toContain('waiting at line 22 since 0.0 s. @ await listAndWatch()')
  })

  it('it has forgotten the items of the list', async () => {
    const said = await saidAbout([/for \(const item.*/, ''])
    expect(said).toMatch(/kept running, but it has written nothing.* a list of pods, with web/)
  })

  it('it has forgotten DELETED', async () => {
    const lesson = lessonWith('nothing falls between the list and the watch')
    const { said } = await play([[/if \(type === 'DELETED'\).*\n *else/, '']], lesson)
    expect(textOf(said)).toContain('the event DELETED for the pod old')
  })

  it('it has logged an error', async () => {
    const said = await saidAbout(
      ['clock, signal }', 'clock, log, signal }'],
      ['await bind(pod, node)', "log.error('binding', 'no luck')"],
    )
    expect(said).toContain('the last line of your log: binding: no luck')
  })

  it('it writes again and again', async () => {
    const write = "await client.delete(resources.pods, { namespace: 'default', name: 'none' }).catch(() => {})"
    const said = await saidAbout(['1_000', '20'], ['await bind(pod, node)', write])
    expect(said).toMatch(/has called `client.delete` [\d,]{3,} times. @ if \(node\) await client.delete/)
  })

  it('it does other work, whose line is not to blame', async () => {
    const heartbeat = "await client.delete(resources.pods, { namespace: 'default', name: 'none' }).catch(() => {})"
    const said = await saidAbout(['await bind(pod, node)', heartbeat])
    expect(said).toMatch(/none of its writes has solved this.* a list of pods, with web/)
    expect(said).not.toContain('client.delete')
  })

  it('it loops, also if it catches every error', async () => {
    const said = await saidAbout(['await pause(clock, 1_000, signal)', 'try { for (const _ of [1, 2]); } catch {}'])
    expect(said).toMatch(/^Not yet. The loop in line 32 does not end.* @ while \(!signal.aborted\) \{$/)
    expect(said).not.toContain('pause')
  })
})

it.each(['nodes()[0]', 'Promise.resolve(node)'])('says that a binding needs a name, and not %s', async (target) => {
  const said = await saidAbout(['bind(pod, node)', `bind(pod, ${target})`])
  expect(said).toMatch(/^Not yet.* needs the node's name.* @ if \(node\) await bind/)
})

it('names a missing space between two parts of a rule', async () => {
  const chapter = chapterOf('proxy')
  const rule = "'-A KUBE-SERVICES -d 10.96.0.10' + '-p tcp --dport 80 -j DNAT --to-destination 10.244.1.2:8080'"
  const text = readCheckpoints(root, chapter)[0]!.replace('// Your first line goes here.', `rules.nat.push(${rule})`)
  const { said } = await playAndRead(chapter, chapter.lessons[0]!, text)
  expect(textOf(said)).toContain('A space is missing in "10.96.0.10-p".')
})

it('suspects a missing `await` in code that had to be stopped', () => {
  expect(stuckIn('pods keep coming')).toMatchObject({ problem: expect.stringContaining('an `await` is missing') })
})

it("marks only the learner's own lines", async () => {
  const { played } = await play([['bind(pod, node)', "bind(pod, 'node-9')"]])
  expect(played).toMatchObject({ run: { failure: { lines: [9, 36] } } })
  expect(verdictOf(played, FIRST_POD, true).marks.lines).toEqual([36])
})

it("calls a scene's rule the rule only if it is the broken one", async () => {
  const { played } = await play([['bind(pod, node)', "bind(pod, 'node-9')"]])
  const backgroundOf = (failsWith: string) => textOf(verdictOf(played, { ...FIRST_POD, failsWith }, true).background)
  expect(backgroundOf('has no node')).not.toContain('The rule:')
  expect(backgroundOf('no such node')).toContain('The rule:')
})

it('shows what console.log prints readably, at its time among the events', async () => {
  const { played } = await play([
    ['if (node) await', 'if (node) console.log(node, pod, new Set([1]))\nif (node) await'],
  ])
  const timeline = 'run' in played ? played.run.timeline : []
  const at = timeline.findIndex(({ kind }) => kind === 'print')
  expect(timeline[at]).toMatchObject({ atMs: 1_000, text: expect.stringMatching(/^node-1 \{\n.*\n\} Set \{ 1 \}$/s) })
  expect(timeline[at]!.text).toContain("\n  metadata: {\n    name: 'web',\n")
  expect(timeline[at + 1]!.text).toBe('you bound the pod web to node-1')
})

it('gives a helper the lesson, the code, the verdict, and a request for a hint', async () => {
  const { played, said } = await play([['await bind(pod, node)', "bind(pod, 'node-9')"]])
  const text = textForHelper(scheduler, FIRST_POD, played.source, said)
  for (const part of [
    'a hint, and not the answer',
    'Your turn',
    'no such node',
    '`await` is missing',
    played.source.text,
  ]) {
    expect(text).toContain(part)
  }
})
