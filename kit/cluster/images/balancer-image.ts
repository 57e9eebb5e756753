/** The image of the load balancers of `npm start -- --cloud`. */
import type { DerivedImage } from './derived-image.ts'

export const BALANCER_IMAGE: DerivedImage = {
  reference: 'brain-and-muscle/balancer:1',
  folder: 'balancer',
  fileNames: ['balancer.mjs'],
  config: { Cmd: ['node', '/balancer/balancer.mjs', '/tmp', '0.0.0.0'], WorkingDir: '/tmp' },
}
