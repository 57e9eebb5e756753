/** True if the tests of a lab and the submission's code run in different processes. Otherwise, its points are provisional, and reports say so. */
export function isJudgedOverRpc(): boolean {
  // Windows has no named pipes in the file system.
  return process.platform !== 'win32'
}
