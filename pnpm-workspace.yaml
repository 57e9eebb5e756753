# The kit installs its packages itself. Otherwise, pnpm would install them again before each command.
verifyDepsBeforeRun: false
