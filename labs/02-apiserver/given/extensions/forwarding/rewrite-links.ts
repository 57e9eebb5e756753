/**
 * Links in HTML pages that come through the proxy. A link to `/next` would lead to the API server itself, so it gets the
 * proxy's path in front. The rest of the page passes unchanged, while it arrives.
 *
 * Source: apimachinery `pkg/util/proxy/transport.go` (rewriteHTML).
 */
import type { IncomingMessage } from 'node:http'
import { Readable } from 'node:stream'
import { createGunzip, createGzip } from 'node:zlib'
import { RewritingStream } from 'parse5-html-rewriting-stream'

/** By tag, the attributes that contain an address. */
const ADDRESSES: Readonly<Record<string, readonly string[]>> = {
  a: ['href'],
  applet: ['codebase'],
  area: ['href'],
  audio: ['src'],
  base: ['href'],
  blockquote: ['cite'],
  body: ['background'],
  button: ['formaction'],
  del: ['cite'],
  embed: ['src'],
  form: ['action'],
  frame: ['longdesc', 'src'],
  head: ['profile'],
  html: ['manifest'],
  iframe: ['longdesc', 'src'],
  img: ['longdesc', 'src', 'usemap'],
  input: ['src', 'usemap', 'formaction'],
  ins: ['cite'],
  link: ['href'],
  object: ['classid', 'codebase', 'data', 'usemap'],
  q: ['cite'],
  script: ['src'],
  source: ['src'],
  video: ['poster', 'src'],
}

/** A page may be in any encoding of text that contains ASCII. As Latin-1, each byte stays the same. */
const BYTES = 'latin1'

/**
 * The answer with other links.
 *
 * @returns undefined if it is no page, or compressed in a way that is not known here
 */
export function withOtherLinks(answer: IncomingMessage, rewrite: (address: string) => string): Readable | undefined {
  const { 'content-type': type = '', 'content-encoding': encoding = '', location } = answer.headers
  if (!/^text\/html\s*(;|$)/i.test(type) || location || !['', 'gzip'].includes(encoding)) return undefined
  const links = new RewritingStream()
  links.on('startTag', (tag, raw) => links.emitRaw(rewrittenTag(tag, raw, rewrite)))
  const toBytes = async function* (texts: AsyncIterable<string | Buffer>) {
    for await (const text of texts) yield Buffer.from(String(text), BYTES)
  }
  const isZipped = encoding === 'gzip'
  const source: Readable = isZipped ? answer.compose(createGunzip()) : answer
  const page = Readable.from(toBytes(source.setEncoding(BYTES).compose(links)))
  return isZipped ? page.compose(createGzip()) : page
}

type StartTag = Parameters<RewritingStream['emitStartTag']>[0]
type Place = NonNullable<StartTag['sourceCodeLocation']>

function rewrittenTag(
  { tagName, attrs, sourceCodeLocation: place }: StartTag,
  raw: string,
  rewrite: (address: string) => string,
): string {
  const addresses = Object.hasOwn(ADDRESSES, tagName) ? ADDRESSES[tagName]! : []
  let tag = raw
  // From the last one on, so that the places of the others stay right.
  for (const { name, value } of attrs.toReversed()) {
    const at = (place as (Place & { readonly attrs?: Record<string, Place> }) | undefined)?.attrs?.[name]
    const address = addresses.includes(name) ? rewrite(value) : value
    if (!place || !at || address === value) continue
    const start = at.startOffset - place.startOffset
    const end = at.endOffset - place.startOffset
    tag = `${tag.slice(0, start)}${name}="${escaped(address)}"${tag.slice(end)}`
  }
  return tag
}

function escaped(text: string): string {
  return text.replace(/[&"<>]|[^\0-\u00ff]/gu, (character) => `&#${character.codePointAt(0)};`)
}
