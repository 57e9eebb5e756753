/**
 * What each add-on brings. The kit runs without any of them, and nothing outside this folder imports them: the commands
 * in `cli/` read this list, and load the modules that it names with `cli/launch/add-ons.ts`.
 *
 * All paths are from the repository's root. Plain JavaScript, because `cli/start.mjs` needs the commands before anything
 * is installed.
 */

/**
 * @typedef {object} AddOn
 * @property {string} folder
 * @property {readonly AddedCommand[]} commands
 * @property {string} [chapters] the chapters in which one writes a step, for `npm run lab` and `npm run reset`
 * @property {string} [offer] a line at the end of the overview of `npm run lab`
 * @property {string} [tutorial] tells the checker how far students have come in a step: see `checker/add-ons/tutorial.ts`
 * @property {string} [handIns] grades what `npm run checker -- --incident` asks for: see `checker/add-ons/hand-ins.ts`
 * @property {string} [server] what `npm run guide -- --serve` starts
 * @property {string} [benchmarks] more names for `npm run bench`
 * @property {string} [generatedText] one more page for `npm run stubs` to keep current
 * @property {AddedStepCheck} [stepCheck] one more check in `npm test -- --step 3.2`
 * @property {string} [edition] turns the add-on's files into those of an edition: see `cli/edition/add-on-edition.ts`
 * @property {string} [removable] a folder from which a teacher may delete files in an edition. All others come back
 * @property {Readonly<Record<string, string>>} [formerPlaces] today's place of each file or folder that lay elsewhere up
 * to version 2.0, so that an update finds what somebody has changed there. The most specific one comes first
 */

/**
 * @typedef {object} AddedCommand
 * @property {string} name
 * @property {string} file exports `main`, and its head comment is the command's help
 * @property {string} summary
 * @property {string} before the kit's command that follows it in the help. Both are for the same readers
 * @property {boolean} [isCompiled] people wait for it every day, so it runs as a bundle
 * @property {boolean} [needsLabs] the installed package has no labs to work on, and refuses the command
 */

/**
 * @typedef {object} AddedStepCheck
 * @property {string} claim
 * @property {string} folder the check applies to each step that has a file here, such as `3.2.yaml`
 * @property {string} test
 */

/** @type {readonly AddOn[]} */
export const ADD_ONS = [
  {
    folder: 'extras/lessons',
    commands: [
      {
        name: 'lesson',
        file: 'extras/lessons/cli/lesson.ts',
        summary: 'Begin or continue the lessons.',
        before: 'finale',
        needsLabs: true,
      },
      {
        name: 'checkpoints',
        file: 'extras/lessons/cli/checkpoints.ts',
        summary: 'Edit, insert and move lessons.',
        before: 'red',
      },
    ],
    chapters: 'extras/lessons/cli/chapters.ts',
    tutorial: 'extras/lessons/grading/tutorial.ts',
    edition: 'extras/lessons/edition/lessons-edition.ts',
    removable: 'extras/lessons/chapters',
    formerPlaces: {
      'labs/*/lessons': 'extras/lessons/chapters',
      'kit/course/lessons/README.md': 'extras/lessons/README.md',
      'kit/course/lessons/endings': 'extras/lessons/endings',
      'kit/course/lessons/shop': 'extras/lessons/shop/flow',
      'kit/course/lessons/terminal': 'extras/lessons/terminal',
      'kit/course/lessons': 'extras/lessons/engine',
      'kit/shop': 'extras/lessons/shop',
      'cli/lesson.ts': 'extras/lessons/cli/lesson.ts',
    },
  },
  {
    folder: 'extras/incidents',
    commands: [
      {
        name: 'incident',
        file: 'extras/incidents/cli/incident.ts',
        summary: 'Find out why a cluster is broken.',
        before: 'reset',
        isCompiled: true,
      },
    ],
    offer: 'extras/incidents/cli/offer.ts',
    handIns: 'extras/incidents/grading/assignment.ts',
    edition: 'extras/incidents/edition/incidents-edition.ts',
    formerPlaces: {
      'kit/incidents': 'extras/incidents',
      'cli/incident.ts': 'extras/incidents/cli/incident.ts',
      'cli/incident': 'extras/incidents/cli',
      'checker/incidents': 'extras/incidents/grading',
    },
  },
  {
    folder: 'extras/site',
    commands: [
      {
        name: 'import',
        file: 'extras/site/cli/import.ts',
        summary: 'Take your work from the browser into this folder.',
        before: 'update',
        needsLabs: true,
      },
      {
        name: 'site',
        file: 'extras/site/cli/site.ts',
        summary: 'Write the course as web pages.',
        before: 'checker',
        isCompiled: true,
      },
    ],
    server: 'extras/site/cli/serve.ts',
    benchmarks: 'extras/site/tests/bench/benchmarks.ts',
    generatedText: 'extras/site/authoring/workshop-minutes.ts',
    stepCheck: {
      claim: 'The puzzle accepts only right repairs',
      folder: 'extras/site/authoring/puzzles',
      test: 'extras/site/authoring/puzzles.test.ts',
    },
    edition: 'extras/site/edition/site-edition.ts',
    formerPlaces: {
      'kit/pages/frame/site.css': 'kit/pages/style/site.css',
      'kit/pages/site': 'extras/site/build',
      'kit/pages': 'extras/site',
      'cli/import.ts': 'extras/site/cli/import.ts',
      'cli/site.ts': 'extras/site/cli/site.ts',
    },
  },
]
