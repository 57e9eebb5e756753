/**
 * Writes tokens into Secrets of the type `kubernetes.io/service-account-token`, and deletes such a Secret when its
 * service account is gone. Given. These tokens do not expire: they are valid as long as their Secret exists.
 *
 * Source: kubernetes `pkg/controller/serviceaccount/tokens_controller.go`, `pkg/serviceaccount/legacy.go`.
 */
import type { Secret, ServiceAccount, Stored } from '#kit/api/objects.ts'
import { resources } from '#kit/api/resources.ts'
import { unlessMissing } from '#kit/api/status-error.ts'
import type { Action } from '#kit/contracts/controllers.ts'
import { type Controller, type ControllerContext, createController } from '../framework/controller.ts'

const TYPE = 'kubernetes.io/service-account-token'
const NAME = 'kubernetes.io/service-account.name'
const UID = 'kubernetes.io/service-account.uid'

export interface SecretTokens {
  sign(claims: object): string
  /** PEM. Clients verify the API server with it. */
  readonly certificateAuthority: string
}

export function startTokenSecretController(context: ControllerContext, tokens: SecretTokens): Controller {
  const [secrets, accounts] = context.informers.all('secrets', 'serviceAccounts')

  /** Asks the server if the cache has no such account: it may be newer than the cache. */
  async function accountOf({ metadata }: Stored<Secret>): Promise<Stored<ServiceAccount> | undefined> {
    const { namespace = '', annotations } = metadata
    const name = annotations?.[NAME] ?? ''
    const known = accounts.get(`${namespace}/${name}`)
    return known ?? unlessMissing(context.client.get<ServiceAccount>(resources.serviceAccounts, { namespace, name }))
  }

  const controller = createController(context, 'tokens-controller', [secrets, accounts], async (key) => {
    const secret = secrets.get(key)
    if (!secret || !isForToken(secret)) return undefined
    return reconcileTokenSecret(secret, await accountOf(secret), tokens)
  })
  const enqueue = ({ metadata }: Stored<Secret>) => controller.loop.enqueue(`${metadata.namespace}/${metadata.name}`)
  secrets.subscribe(({ object }) => {
    if (isForToken(object)) enqueue(object)
  })
  accounts.subscribe(({ object: { metadata } }) => {
    const inNamespace = secrets.byIndex('byNamespace', metadata.namespace ?? '')
    for (const secret of inNamespace) {
      if (isForToken(secret) && secret.metadata.annotations?.[NAME] === metadata.name) enqueue(secret)
    }
  })
  return controller
}

const isForToken = ({ type, metadata }: Stored<Secret>) => type === TYPE && Boolean(metadata.annotations?.[NAME])

/** @param account the one with the name in the Secret's annotation, if it exists */
export function reconcileTokenSecret(
  secret: Stored<Secret>,
  account: Stored<ServiceAccount> | undefined,
  { sign, certificateAuthority }: SecretTokens,
): Action[] {
  const { name, namespace = '', uid, annotations } = secret.metadata
  const wantedUid = annotations?.[UID]
  // An account with the same name and another uid is another account.
  if (!account || (wantedUid && wantedUid !== account.metadata.uid)) {
    return [{ do: 'delete', resource: 'secrets', namespace, name, options: { preconditions: { uid } } }]
  }
  const authority = Buffer.from(certificateAuthority).toString('base64')
  const { data = {} } = secret
  if (data.token && data.namespace && data['ca.crt'] === authority) return []
  const newToken = () => Buffer.from(sign(claimsOf(secret, account))).toString('base64')
  const object = {
    ...secret,
    metadata: { ...secret.metadata, annotations: { ...annotations, [UID]: account.metadata.uid } },
    data: {
      ...data,
      'ca.crt': authority,
      namespace: data.namespace || Buffer.from(namespace).toString('base64'),
      token: data.token || newToken(),
    },
  }
  return [{ do: 'update', resource: 'secrets', object }]
}

function claimsOf(secret: Stored<Secret>, account: Stored<ServiceAccount>): object {
  const { namespace, name, uid } = account.metadata
  return {
    iss: 'kubernetes/serviceaccount',
    'kubernetes.io/serviceaccount/namespace': namespace,
    'kubernetes.io/serviceaccount/secret.name': secret.metadata.name,
    'kubernetes.io/serviceaccount/service-account.name': name,
    'kubernetes.io/serviceaccount/service-account.uid': uid,
    sub: `system:serviceaccount:${namespace}:${name}`,
  }
}
