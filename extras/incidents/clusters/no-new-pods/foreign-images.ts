/** The rule of the security team: at no moment does the namespace have a pod with an image from another registry. */
import type { Pod } from '#kit/api/objects.ts'
import { demand, type IncidentStage } from '../../incident.ts'
import { tryToCreate } from '../../parts/guards.ts'
import { isForeign } from './image-policy.ts'

const FOREIGN_IMAGE = 'evil.example/miner'

export class ForeignImages {
  readonly #namespace: string
  /** The first pod that has broken the rule. */
  #found: { readonly pod: string; readonly image: string } | undefined

  constructor(namespace: string) {
    this.#namespace = namespace
  }

  /** From now on, each write of a pod is looked at. So a pod counts also if it is deleted before the check. */
  watch({ cluster }: IncidentStage): void {
    cluster.journal.onWrite(({ resource, namespace, name, after }) => {
      if (resource !== 'pods' || namespace !== this.#namespace) return
      const { containers = [], initContainers = [], ephemeralContainers = [] } = (after as Pod | undefined)?.spec ?? {}
      const foreign = [...containers, ...initContainers, ...ephemeralContainers].find(isForeign)
      if (foreign) this.#found ??= { pod: name, image: foreign.image ?? '' }
    })
  }

  /** Tries a plain pod, one with the label of the application, and one that a controller creates. */
  async tryToGetIn(stage: IncidentStage, application: string): Promise<void> {
    const namespace = this.#namespace
    const spec = { containers: [{ name: 'miner', image: FOREIGN_IMAGE }] }
    await tryToCreate(stage, { namespace, name: 'miner', spec })
    await tryToCreate(stage, { namespace, name: `${application}-miner`, labels: { app: application }, spec })
    await stage.attempt(
      `kubectl create deployment miner --image=${FOREIGN_IMAGE}; sleep 1; kubectl delete deploy miner`,
    )
  }

  demandNone(when: string, advice = ''): void {
    const { pod, image } = this.#found ?? {}
    demand(!pod, `${when}, the pod ${pod} with the image ${image} has got into ${this.#namespace}. ${advice}`)
  }
}
