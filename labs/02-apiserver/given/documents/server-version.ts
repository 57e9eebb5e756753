/**
 * The answer to GET /version. The numbers are those of the API level that the server keeps to, because clients compare
 * them with their own. The suffix after the plus sign says that this is not upstream's build.
 */
import { API_LEVEL, KUBERNETES_VERSION } from '#kit/api/kubernetes-version.ts'

export function serverVersion() {
  return {
    ...API_LEVEL,
    gitVersion: `v${KUBERNETES_VERSION}.0+brain-and-muscle`,
    gitCommit: '',
    gitTreeState: 'clean',
    buildDate: '1970-01-01T00:00:00Z',
    goVersion: '',
    compiler: `node ${process.version}`,
    platform: `${process.platform}/${process.arch === 'x64' ? 'amd64' : process.arch}`,
  }
}
