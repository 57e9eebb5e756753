/**
 * The version of Kubernetes whose API the kit has. "Moving to a newer Kubernetes" in `docs/maintaining.md` says what else a
 * newer version needs.
 */
export const API_LEVEL = { major: '1', minor: '37' } as const

/** The major and the minor version, with a dot between them. */
export const KUBERNETES_VERSION = `${API_LEVEL.major}.${API_LEVEL.minor}`
