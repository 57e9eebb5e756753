/** What an engine says about itself, in words for a bug report. */
import { type Finding, MIB, NEEDED_MEMORY_MIB } from './machine.ts'

/** The part of `GET /info` that matters here. */
export interface EngineInfo {
  /** The host name of the engine's machine. */
  readonly Name: string
  readonly ServerVersion: string
  readonly OSType: string
  readonly OperatingSystem: string
  readonly Architecture: string
  readonly KernelVersion: string
  readonly CgroupVersion?: string
  readonly MemTotal: number
  readonly DockerRootDir: string
  readonly SecurityOptions?: readonly string[] | null
}

/** Each of these runs Docker Engine, and shows its own name in the name of the system or of the machine. */
const PRODUCTS: readonly (readonly [sign: RegExp, name: string])[] = [
  [/docker.desktop/i, 'Docker Desktop'],
  [/rancher.desktop/i, 'Rancher Desktop'],
  [/orbstack/i, 'OrbStack'],
  [/colima/i, 'Colima'],
  [/codespaces/i, 'Docker Engine in Codespaces'],
]

/** The components need `NEEDED_MEMORY_MIB`, and the engine's system and the pods need some, too. */
const NEEDED_BY_ENGINE_MIB = 2560

export function productOf({ Name, OperatingSystem, SecurityOptions }: EngineInfo, isPodman: boolean): string {
  const [, known = 'Docker Engine'] = PRODUCTS.find(([sign]) => sign.test(`${OperatingSystem} ${Name}`)) ?? []
  const product = isPodman ? 'Podman' : known
  return SecurityOptions?.includes('name=rootless') ? `rootless ${product}` : product
}

export function engineMemory({ MemTotal }: Pick<EngineInfo, 'MemTotal'>): Finding {
  const totalMib = Math.floor(MemTotal / MIB)
  const finding = { what: 'Its memory', found: `${totalMib} MiB in all` }
  if (totalMib >= NEEDED_BY_ENGINE_MIB) return { ...finding, verdict: 'fine' }
  const remedy =
    `A cluster needs about ${NEEDED_MEMORY_MIB} MiB there before its first pod. Give the engine 4 GiB in its settings, ` +
    'as with "colima start --memory 4". Or start a smaller cluster: npm start -- --nodes 1 --etcd-members 1'
  return { ...finding, verdict: 'limited', remedy }
}
