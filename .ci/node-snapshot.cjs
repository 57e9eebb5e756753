/**
 * `.ci/run` builds a startup snapshot of Node from this script. The official builds of Node contain such a snapshot, with
 * the compiled code of Node's own modules. That of conda-forge does not, so each of its processes and threads compiles
 * those modules anew, and the slow tests start thousands.
 */
const { startupSnapshot } = require('node:v8')

// Node takes this class for a part of the inspector, and removes it from a snapshot.
const { Console } = console
startupSnapshot.addDeserializeCallback(() => {
  console.Console = Console
})
