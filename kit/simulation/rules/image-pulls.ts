/** The rule for image pulls. It reads them from the Events of the kubelets. */
import type { Event } from 'kubernetes-types/core/v1.js'
import type { Pod } from '#kit/api/objects.ts'
import { statusOf } from './pod-state.ts'
import { EXCUSED, nameOf, type WriteRule } from './rule.ts'

/** The images of the kit are in no registry. */
const LOCAL_PREFIX = 'brain-and-muscle/'

export const pullPolicy: WriteRule<Event> = {
  name: 'pull-policy',
  statement: 'A kubelet asks the registry at each start with the policy Always, and otherwise only for a missing image',
  exception: 'The images of the kit are never pulled. The rule does not judge a pod that is gone or has another image.',
  keptBy: ['05-kubelet/image-pull.ts#decideImage'],
  resource: 'events',
  appliesTo: ({ before, after, by }) =>
    !before && by.startsWith('kubelet') && after?.reason === 'Pulled' && !after.message?.includes(`"${LOCAL_PREFIX}`),
  check(write, { history }) {
    const { involvedObject, message = '' } = write.after!
    const pod = history.get<Pod>(involvedObject.uid)
    const container = pod?.spec?.containers.find(({ name }) => involvedObject.fieldPath === `spec.containers{${name}}`)
    if (!pod || !container || !message.includes(`"${container.image}"`)) return EXCUSED
    const hasPulled = message.startsWith('Successfully pulled')
    // A simulated node has every image that it can pull, unless an earlier pull has failed.
    const wasMissing = history
      .writesOf(pod)
      .some(({ after }) => after && statusOf(after, container)?.state?.waiting?.reason === 'ErrImagePull')
    const { imagePullPolicy: policy, image } = container
    if (hasPulled === (policy === 'Always') || (wasMissing && policy === 'IfNotPresent')) return undefined
    return `${nameOf(pod)} has the pull policy ${policy}, and ${image} was ${hasPulled ? 'pulled' : 'not pulled'}`
  },
}
