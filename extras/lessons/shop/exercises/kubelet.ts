/** The shop in the kubelet's chapter: containers that crash, and images that do not exist. */
import { shopImage } from '../../../../kit/examples/shop/releases.ts'
import { isOpen, runsVersion } from '../conditions.ts'
import { APPLY, type Exercise } from '../exercise.ts'
import { manifest } from '../manifest.ts'

const CURRENCY = { CURRENCY: 'EUR' }
const VERSION_3 = manifest({ image: shopImage(3), env: CURRENCY })

export const crash: Exercise = {
  manifest: manifest({ image: shopImage(3), env: { LANGUAGE: 'en' } }),
  goals: [
    {
      text: 'Find out why version 3 ends, and get it to serve the customers.',
      missing: (world) => runsVersion(world, 3) ?? isOpen(world),
    },
  ],
  answer: [
    'kubectl get pods',
    'kubectl logs deployment/shop',
    { manifest: manifest({ image: shopImage(3), env: { LANGUAGE: 'en', ...CURRENCY } }) },
    APPLY,
  ],
}

export const image: Exercise = {
  manifest: manifest({ image: 'brain-and-muscle/shop:v3', env: CURRENCY }),
  goals: [{ text: 'Get the shop open, with version 3.', missing: (world) => isOpen(world) ?? runsVersion(world, 3) }],
  answer: ['kubectl get pods', 'kubectl describe pods --show-events', { manifest: VERSION_3 }, APPLY],
}
