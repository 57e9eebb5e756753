/**
 * `.ci/run` builds a startup snapshot of Node from this script. The official builds of Node contain such a snapshot, with
 * the compiled code of Node's own modules. That of conda-forge does not, so each of its processes and threads compiles
 * those modules anew, and the slow tests start thousands.
 *
 * This script must load no module, not even `node:v8`. A thread would crash when it loads the same module.
 */

// Node takes this class for a part of the inspector, and would overwrite it with undefined before it saves the snapshot.
const { Console } = console
Object.defineProperty(console, 'Console', { get: () => Console, set: () => {} })
