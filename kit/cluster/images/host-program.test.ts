import { expect, it } from 'vitest'
import { demandProgram, parseLdd, partsNamedIn, placeOf, searchPath } from './host-program.ts'

it('finds the libraries and the loader in the output of ldd, for one program or several', () => {
  const listing = [
    '/usr/bin/one:',
    '\tlinux-vdso.so.1 (0x00007f9a7338a000)',
    '\tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f9a730a7000)',
    '\t/lib64/ld-linux-x86-64.so.2 (0x00007f9a7338c000)',
    '/usr/bin/busybox:',
    '\tnot a dynamic executable',
    '/usr/bin/two:',
    '\tlibc.so.6 => /lib/x86_64-linux-gnu/libc.so.6 (0x00007f9a730a7001)',
    '\tlibgone.so.1 => not found',
  ].join('\n')
  expect(parseLdd(listing)).toEqual(['/lib/x86_64-linux-gnu/libc.so.6', '/lib64/ld-linux-x86-64.so.2'])
})

it('puts libraries beside a program that looks for them there', () => {
  expect(placeOf('/opt/conda/bin/../lib/libz.so.1')).toBe('/usr/lib/libz.so.1')
  expect(placeOf('/opt/conda/bin/../lib/./libbrotlicommon.so.1')).toBe('/usr/lib/libbrotlicommon.so.1')
  expect(placeOf('/lib/x86_64-linux-gnu/libc.so.6')).toBe('/lib/x86_64-linux-gnu/libc.so.6')
})

it('looks for programs also where the PATH of an ordinary user does not lead', () => {
  expect(searchPath({ PATH: '/home/ada/bin:/usr/bin' })).toEqual([
    '/home/ada/bin',
    '/usr/bin',
    '/usr/sbin',
    '/sbin',
    '/bin',
  ])
})

it("finds the files that Debian's Node loads parts of itself from", () => {
  const program = Buffer.from('\x7fELF\0/usr/share/nodejs/undici/undici-fetch.js\0fetch\0/usr/share/nodejs/\0')
  expect(partsNamedIn(program)).toEqual(['/usr/share/nodejs/undici/undici-fetch.js'])
})

it('says how to get a program that a start needs', async () => {
  await expect(demandProgram('no-such-nft', 'nftables', '--proxy-mode nftables')).rejects.toThrow(
    '--proxy-mode nftables needs the program "no-such-nft". On Debian or Ubuntu: sudo apt-get install nftables',
  )
})
