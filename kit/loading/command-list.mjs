/** The kit's commands. Plain JavaScript, because `cli/start.mjs` needs it before anything is installed. */

/** What each command does, by reader. */
export const SUMMARIES = {
  Learn: {
    lesson: 'Begin or continue the lessons.',
    finale: 'Run the shop on your components, with real containers.',
    lab: 'Show your progress, or test a lab or a step.',
    guide: 'Read a guide, or open the course in your browser.',
    hint: 'Get a hint for a step.',
    solution: 'Compare your step with the solution.',
    trace: 'See a simulated run of your Raft as a page.',
    incident: 'Find out why a cluster is broken.',
    reset: 'Start a lab again. Your version is kept.',
    import: 'Take your work from the browser into this folder.',
    update: 'Take a new version of the kit, and keep your work.',
    doctor: 'Check this machine, and say what to do.',
    new: 'Create a folder with all labs to work on.',
  },
  Teach: {
    edition: 'Write a kit for a class, without the answers.',
    site: 'Write the course as web pages.',
    checker: 'Grade submissions.',
  },
  'Run a cluster': {
    up: 'Start a cluster on this machine.',
    cluster: 'Inspect or stop a cluster, or kill a part of it.',
    dashboard: 'Watch a cluster in your browser.',
    etcd: 'Run only etcd.',
  },
  'Work on the kit': {
    test: 'Test the kit and the solutions.',
    stubs: 'Generate the stubs, and the code in the guides.',
    checkpoints: 'Edit, insert and move lessons.',
    red: 'Check that each step fails on the stubs.',
    green: 'Check that each step can pass on its own.',
    mutants: 'Check that the tests find known wrong solutions.',
    compat: 'Compare the cluster with a recording of Kubernetes.',
    soak: 'Run long tests with random faults.',
    bench: 'Measure the speed.',
  },
}

/** Only these commands may use the packages in `devDependencies`. */
export const FOR_MAINTAINERS = Object.keys(SUMMARIES['Work on the kit'])
