export const smallDockerClient: import('esbuild').Plugin
