/** The commands of the kit and of its add-ons. Plain JavaScript, because `cli/start.mjs` needs it before anything is installed. */
import { ADD_ONS } from '#extras/list.mjs'

/**
 * @typedef {object} Command
 * @property {string} name
 * @property {string} reader the heading under which the help lists it
 * @property {string} summary
 * @property {string} file from the repository's root. An edition lacks the files of some commands
 * @property {'vitest' | 'cluster' | 'bare'} [kind] `vitest`: it runs tests in this process. `cluster`: it may need a
 * process of its own, which imports the labs that `--mine` asks for. `bare`: it is plain JavaScript without packages
 * @property {boolean} [isCompiled] people wait for it every day. Others run some TypeScript by its path, or the learner's
 * @property {boolean} [needsLabs] it needs labs to work on, which the installed package does not have
 */

const MAINTAINERS = 'Work on the kit'

/** @type {Record<string, Record<string, Omit<Command, 'name' | 'reader' | 'file'>>>} */
const OWN_COMMANDS = {
  Learn: {
    finale: { summary: 'Examine your components, or run the shop on them.', kind: 'vitest', needsLabs: true },
    lab: { summary: 'Show your progress, or test a lab or a step.', kind: 'vitest', isCompiled: true, needsLabs: true },
    guide: { summary: 'Read a guide, or open the course in your browser.', isCompiled: true },
    hint: { summary: 'Get a hint for a step.', isCompiled: true, needsLabs: true },
    solution: { summary: 'Compare your step with the solution.', isCompiled: true, needsLabs: true },
    trace: { summary: 'See a simulated run of your Raft as a page.' },
    reset: { summary: 'Start a lab again. Your version is kept.', isCompiled: true, needsLabs: true },
    update: { summary: 'Take a new version of the kit, and keep your work.', kind: 'bare', needsLabs: true },
    doctor: { summary: 'Check this machine, and say what to do.' },
    new: { summary: 'Create a folder with all labs to work on.' },
  },
  Teach: {
    edition: { summary: 'Write a kit for a class, without the answers.' },
    checker: { summary: 'Grade submissions.', isCompiled: true },
  },
  'Run a cluster': {
    up: { summary: 'Start a cluster on this machine.', kind: 'cluster', isCompiled: true },
    cluster: { summary: 'Inspect or stop a cluster, or kill a part of it.', kind: 'cluster' },
    dashboard: { summary: 'Watch a cluster in your browser.' },
    etcd: { summary: 'Run only etcd.', kind: 'cluster', isCompiled: true },
  },
  [MAINTAINERS]: {
    test: { summary: 'Test the kit and the solutions.', kind: 'vitest', isCompiled: true, needsLabs: true },
    stubs: { summary: 'Generate the stubs, and the code in the guides.' },
    red: { summary: 'Check that each step fails on the stubs.', kind: 'vitest' },
    green: { summary: 'Check that each step can pass on its own.', kind: 'vitest' },
    mutants: { summary: 'Check that the tests find known wrong solutions.', kind: 'vitest' },
    compat: { summary: 'Compare the cluster with a recording of Kubernetes.', kind: 'cluster' },
    soak: { summary: 'Run long tests with random faults.', kind: 'cluster' },
    bench: { summary: 'Measure the speed.', kind: 'cluster' },
  },
}

const ADDED_COMMANDS = ADD_ONS.flatMap(({ commands }) => commands)

/**
 * In the order of the help.
 * @type {readonly Command[]}
 */
export const COMMANDS = Object.entries(OWN_COMMANDS).flatMap(([reader, commands]) =>
  Object.entries(commands).flatMap(([name, command]) => {
    const added = ADDED_COMMANDS.filter(({ before }) => before === name).map((each) => ({ ...each, reader }))
    const file = `cli/${name}.${command.kind === 'bare' ? 'mjs' : 'ts'}`
    return [...added, { ...command, name, reader, file }]
  }),
)

/** Only these commands may use the packages in `devDependencies`. */
export const FOR_MAINTAINERS = COMMANDS.filter(({ reader }) => reader === MAINTAINERS).map(({ name }) => name)
