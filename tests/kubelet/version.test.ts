import { expect, it } from 'vitest'
import { KUBERNETES_VERSION } from '#kit/api/kubernetes-version.ts'
import { KUBELET_VERSION } from '#kubelet/node-status.ts'

// The constant stands in a file that learners own, so it does not import the kit's version.
it('the kubelet reports the version of Kubernetes that the kit has', () => {
  expect(KUBELET_VERSION).toBe(`v${KUBERNETES_VERSION}.0`)
})
