/** The shop in the proxy's chapter: a Service, a rush, and a shop that is down for two reasons. */
import { isOpen } from '../demands.ts'
import { APPLY, BEGIN, type Exercise } from '../exercise.ts'
import { deploymentText, manifest } from '../manifest.ts'
import { rush as rushOfCustomers } from '../troubles.ts'

const REQUESTS = { cpu: '500m', memory: '64Mi' }

export const service: Exercise = {
  manifest: `${deploymentText()}---\n# The Service goes here.\n`,
  goals: [
    {
      text: 'Write a Service with the name `shop`. Customers use port 80, and the pods listen on port 8080.',
      missing: isOpen,
    },
  ],
  answer: [{ manifest: manifest() }, APPLY, 'kubectl get service shop'],
  wrongAnswer: [{ manifest: manifest({ targetPort: 80 }) }, APPLY],
}

export const rush: Exercise = {
  manifest: manifest({ replicas: 2, requests: { cpu: '500m' } }),
  goals: [
    {
      text: 'Get through the rush. At least 95 % of the customers must be served.',
      label: 'Start the rush',
      play: rushOfCustomers,
    },
  ],
  answer: ['kubectl scale deployment shop --replicas=6', BEGIN],
  wrongAnswer: ['kubectl scale deployment shop --replicas=3', BEGIN],
}

export const down: Exercise = {
  manifest: manifest({ requests: { ...REQUESTS, memory: '64Gi' }, selector: { app: 'shops' } }),
  goals: [{ text: 'Get the shop open, with three pods.', missing: isOpen }],
  answer: [
    'kubectl describe pods',
    'kubectl describe service shop',
    { manifest: manifest({ requests: REQUESTS }) },
    APPLY,
  ],
  wrongAnswer: [{ manifest: manifest({ requests: REQUESTS, selector: { app: 'shops' } }) }, APPLY],
}
