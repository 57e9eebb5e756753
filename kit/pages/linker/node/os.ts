/** The machine that the nodes of a page seem to have. */
const GIGABYTE = 2 ** 30

export const arch = () => 'x64'
export const cpus = () => Array.from({ length: 4 }, () => ({ model: 'simulated' }))
export const homedir = () => '/home'
export const hostname = () => 'page'
export const release = () => 'page'
export const tmpdir = () => '/tmp'
export const totalmem = () => 8 * GIGABYTE
export const endianness = () => (new Uint8Array(new Uint16Array([1]).buffer)[0] === 1 ? 'LE' : 'BE')
export const constants = { errno: {} }
