/**
 * An admission webhook that lets only images of the company's registry in, and the configuration that makes the API
 * server ask it.
 */
import type { LabelSelector, Pod } from '#kit/api/objects.ts'
import { app, describeReply, quietLog } from '#shop/app.ts'
import type { PretendImage } from '#simulation/images/pretend-image.ts'

export function isForeign({ image = '' }: { readonly image?: string }): boolean {
  return !image.startsWith('registry.example/')
}

/** With RULES_URL, it asks that server for each decision. */
export const imagePolicy: PretendImage = app({
  serve(container, ordinary) {
    const log = quietLog(container)
    return (call) => {
      if (call.body === undefined) return ordinary(call)
      const { RULES_URL } = container.env
      const rules = RULES_URL === undefined ? undefined : call.call(RULES_URL)
      if (rules && rules.status !== 200) {
        log(`error: cannot load the rules from ${RULES_URL}: ${describeReply(rules)}`)
        return { status: 500, body: 'cannot load the rules' }
      }
      const { request } = JSON.parse(call.body) as { request: { uid: string; object?: Pod } }
      const foreign = request.object?.spec?.containers?.find(isForeign)
      const status = foreign && { message: `the image ${foreign.image} is not from registry.example` }
      const response = { uid: request.uid, allowed: !foreign, status }
      return {
        status: 200,
        body: JSON.stringify({ apiVersion: 'admission.k8s.io/v1', kind: 'AdmissionReview', response }),
      }
    }
  },
})

export function webhookConfiguration(name: string, namespace: string, namespaceSelector: LabelSelector): object {
  const webhook = {
    name: `${name}.example.com`,
    admissionReviewVersions: ['v1'],
    sideEffects: 'None',
    failurePolicy: 'Fail',
    clientConfig: { service: { name, namespace, port: 80, path: '/validate' } },
    rules: [{ apiGroups: [''], apiVersions: ['v1'], operations: ['CREATE'], resources: ['pods'] }],
    namespaceSelector,
    timeoutSeconds: 3,
  }
  return {
    apiVersion: 'admissionregistration.k8s.io/v1',
    kind: 'ValidatingWebhookConfiguration',
    metadata: { name },
    webhooks: [webhook],
  }
}
