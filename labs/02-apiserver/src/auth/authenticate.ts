/**
 * Authentication: who sends the request?
 *
 * Source: apiserver `pkg/authentication/request/{x509,bearertoken,union,anonymous}`, `token/tokenfile`.
 */
import { NotImplemented } from '#kit/contracts/not-implemented.ts'
import type { Credentials, UserInfo } from '#kit/contracts/apiserver.ts'

export const ANONYMOUS: UserInfo = { name: 'system:anonymous', groups: ['system:unauthenticated'] }

/** Every user except the anonymous one is in this group. */
export const AUTHENTICATED_GROUP = 'system:authenticated'

/** The tokens in the file of `--token-auth-file`. */
export type TokenTable = ReadonlyMap<string, UserInfo>

/**
 * The user who sends the request. A client certificate, which was verified before, has priority: its common name is the
 * user's name, and its organizations are the groups. A certificate without a common name is ignored. A bearer token
 * stands for its user in `tokens`.
 *
 * Only a client that sends neither is `ANONYMOUS`. A client with invalid credentials gets a 401 with the reason and the
 * message "Unauthorized". Every known user is in `AUTHENTICATED_GROUP`, once. All requests share the table, so it must
 * not change.
 *
 * @lab 2.11 Authenticate the user
 */
export function authenticate({ certificate, bearerToken }: Credentials, tokens: TokenTable): UserInfo {
  throw new NotImplemented(
    '2.11',
    'authenticate',
    'Authenticate the user',
    'labs/02-apiserver/src/auth/authenticate.ts',
  )
}

/** Each line is `token,user,uid,"group1,group2"`. Empty lines and lines that begin with # are skipped. */
export function parseTokenFile(text: string): TokenTable {
  const tokens = new Map<string, UserInfo>()
  for (const line of text.split('\n')) {
    const [, token, name, uid, quoted, plain] =
      /^([^,#]+),([^,]+),([^,]*)(?:,(?:"([^"]*)"|([^,]*)))?\s*$/.exec(line.trim()) ?? []
    if (!token || !name) continue
    const groups = (quoted ?? plain ?? '').split(',').filter((group) => group !== '')
    tokens.set(token, { name, uid: uid || undefined, groups })
  }
  return tokens
}
