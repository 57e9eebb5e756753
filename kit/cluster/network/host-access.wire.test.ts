import { expect, it } from 'vitest'
import { isAddressHere } from './host-access.ts'

it('knows whether an address is on this machine, or the Docker engine runs on another one', async () => {
  expect(await isAddressHere('127.0.0.1')).toBe(true)
  // TEST-NET-3 of RFC 5737, which nobody has.
  expect(await isAddressHere('203.0.113.1')).toBe(false)
})
