/** Error classes in the given code of components. Judge and sandbox both load them, so that an error keeps its class on the other side. */
import { join } from 'node:path'

export const COMPONENT_ERRORS: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  '05-kubelet': {
    ContainerConfigError: '#kubelet/given/containers/config-error.ts',
    DockerError: '#kubelet/given/docker/docker-engine.ts',
  },
}

/**
 * Code for the beginning of a module, which registers a lab's error classes.
 *
 * @param rpcFolder the path from the module to this folder
 */
export function knowErrorsOf(lab: string, rpcFolder: string): string[] {
  const own = COMPONENT_ERRORS[lab] ?? {}
  return [
    ...Object.entries(own).map(([name, path]) => `import { ${name} } from ${JSON.stringify(path)}`),
    `import { knowErrors } from ${JSON.stringify(join(rpcFolder, 'revive-error.ts'))}`,
    `knowErrors({ ${Object.keys(own).join(', ')} })`,
  ]
}
