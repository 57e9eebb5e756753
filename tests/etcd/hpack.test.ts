/** HPACK headers: the examples of the standard, and all characters. */
import { describe, expect, it } from 'vitest'
import { encodeHeaders, HeaderDecoder } from '#kit/http2/hpack.ts'
import { decodeHuffman } from '#kit/http2/huffman.ts'

const bytes = (hex: string) => Buffer.from(hex.replaceAll(' ', ''), 'hex')

/** All 256 byte values, one after the other, in the code of RFC 7541 appendix B. */
const EVERY_BYTE =
  `ffc7fffd8fffffe2fffffe3fffffe4fffffe5fffffe6fffffe7fffffe8ffffeafffffff3fffffa7fffffabffffffdfffffebfffffecf
ffffedfffffeefffffefffffff0ffffff1ffffff2fffffffbfffffcffffffd3fffffd7fffffdbfffffdffffffe3fffffe7fffffebfffffed4fe3f9ffaffcabf1febfafefe7
fdfd2cbb00089969b71d79fb9f7fff20ffbff3ff50ddbd7f061c58f265cd9f469d5af66dddbf871e5f9cff7ff7fffc3ff9ffe45fff4719242cb34e6e9d68a6a3d7dac426defe
3cfaf7fffbfe7ffbffdffffffcfffe6ffff4bfff9ffffa3fffd3ffff53fffd5ffffb3fffeb7fffdaffffb7ffff73fffeeffffdeffffebffffbfffffd9ffffdbfffebffffe0f
fffeeffffc3ffff8bffff1ffffe4fffee7fffb1ffff97fffd9ffffcdffff9fffffbffffdafffeeffff4ffffb7fffee7fffe8ffffd3fffdeffffd5fffeeffffbdffffe1fffdf
ffff7fffff5ffffecffff07fff87fffe0ffff17fffedffff87ffff77fffeffffeaffff8bfffe3ffff93ffff87fffcbffff37ffff1fffff83ffffe1fffebfffe3ffff3fffff2
ffffa3ffffd9fffff17ffffc7fffff27ffffdefffffbffffff2fffff8fffffb7fff97fff8fffffe6fffffc1fffff87ffffe7fffffc5ffffe5fffe4ffff2fffffd1fffff4fff
fffefffffe3fffffc9fffff97fffb3ffffcffffb7fffcdffff4ffff9ffffd1ffffcffffeaffffafffffddffffeffffff4fffff5fffffabffffa7ffffd7fffff9bffffecffff
fb7fffff3fffffe8fffffd3fffffabfffff5fffffff7ffffecfffffdbfffffbbfffff7ffffff0fffffbbf`.replaceAll('\n', '')

describe('Huffman code (RFC 7541 appendix B)', () => {
  it('has a code for every byte', () => {
    expect(decodeHuffman(bytes(EVERY_BYTE))).toBe(String.fromCharCode(...Array(256).keys()))
  })

  it('refuses a wrong end, and the code that must not occur', () => {
    expect(decodeHuffman(bytes('1f')), '"a", and then ones').toBe('a')
    expect(decodeHuffman(bytes('18'))).toBeUndefined()
    expect(decodeHuffman(bytes('1fff')), 'more than a byte of ones').toBeUndefined()
    expect(decodeHuffman(bytes('ffffffff'))).toBeUndefined()
  })
})

describe('headers', () => {
  it('may refer to headers of earlier requests (RFC 7541 C.4)', () => {
    const decoder = new HeaderDecoder()
    const decode = (hex: string) => Object.fromEntries(decoder.decode(bytes(hex)))
    const first = { ':method': 'GET', ':scheme': 'http', ':path': '/', ':authority': 'www.example.com' }
    expect(decode('8286 8441 8cf1 e3c2 e5f2 3a6b a0ab 90f4 ff')).toEqual(first)
    expect(decode('8286 84be 5886 a8eb 1064 9cbf')).toEqual({ ...first, 'cache-control': 'no-cache' })
    expect(decode('8287 85bf 4088 25a8 49e9 5ba9 7d7f 8925 a849 e95b b8e8 b4bf')).toEqual({
      ...first,
      ':scheme': 'https',
      ':path': '/index.html',
      'custom-key': 'custom-value',
    })
  })

  it('are forgotten, oldest first, when the table is full (RFC 7541 §4.4)', () => {
    const decoder = new HeaderDecoder()
    // The table shrinks to two headers of 34 bytes.
    decoder.decode(bytes('3f25 4001 6101 31 4001 6201 32 4001 6301 33'))
    expect([...decoder.decode(bytes('be bf'))]).toEqual([
      ['c', '3'],
      ['b', '2'],
    ])
    expect(() => decoder.decode(bytes('c0'))).toThrow('malformed')
  })

  it('that are cut off, or stand for too many bytes, are refused', () => {
    const long = Buffer.alloc(4000, 'x').toString('hex')
    expect(() => new HeaderDecoder().decode(bytes('4001 61 05 31'))).toThrow('malformed')
    expect(() => new HeaderDecoder().decode(bytes('ff ffff ffff ffff 01'))).toThrow('malformed')
    expect(() => new HeaderDecoder().decode(bytes(`4001 61 7fa11e ${long} ${'be'.repeat(20)}`))).toThrow('too long')
  })

  it('that we send can be read again', () => {
    const headers = { ':status': '200', 'grpc-message': 'x'.repeat(1000) }
    expect(Object.fromEntries(new HeaderDecoder().decode(encodeHeaders(headers)))).toEqual(headers)
  })
})
