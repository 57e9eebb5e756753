/**
 * Flags of Node for tests and simulations. They make much garbage, and run most functions too briefly for their
 * optimization to pay. Only Node 20 knows the second flag.
 */
export const SHORT_RUN_FLAGS: readonly string[] = [
  '--min-semi-space-size=32',
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=1000000'] : []),
]
