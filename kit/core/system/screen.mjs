/** This is plain JavaScript, because the installation of packages needs it. */

/**
 * Whether the stream is a terminal that understands control sequences. The shell window of some editors is a terminal
 * that does not, and says so with `TERM=dumb`.
 *
 * @param {{ isTTY?: boolean }} stream
 */
export function isScreen(stream, environment = process.env) {
  return stream.isTTY === true && environment.TERM !== 'dumb'
}
