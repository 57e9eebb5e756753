/** PEM, the text form of certificates and keys: Base64 between two lines that name the type. Source: RFC 7468. */

export interface PemBlock {
  /** "CERTIFICATE" */
  readonly type: string
  /** Whether lines such as `Comment: …` come before the data. */
  readonly hasHeaders: boolean
  readonly base64: string
}

const BEGIN = /^-----BEGIN (?=.*-----[ \t]*$)/m

/** Text between the blocks is ignored, and so is a block without its end. */
export function pemBlocks(text: string): PemBlock[] {
  const [, ...parts] = text.split(BEGIN)
  return parts.flatMap((part) => {
    const [first = '', ...lines] = part.split('\n').map((line) => line.trim())
    const end = lines.indexOf(`-----END ${first}`)
    if (end === -1) return []
    const data = lines.slice(0, end).filter((line) => !line.includes(':'))
    return { type: first.slice(0, -'-----'.length), hasHeaders: data.length < end, base64: data.join('') }
  })
}

export function formatPem({ type, base64 }: PemBlock): string {
  return [`-----BEGIN ${type}-----`, ...(base64.match(/.{1,64}/g) ?? []), `-----END ${type}-----`, ''].join('\n')
}
