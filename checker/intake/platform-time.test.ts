import { expect, it, onTestFinished, vi } from 'vitest'
import { offsetMsAt } from './platform-time.ts'

const HOUR_MS = 3_600_000

it('uses one formatter for all times of a zone, because each one holds native memory', () => {
  expect(offsetMsAt('Europe/Berlin', Date.UTC(2026, 0, 1))).toBe(HOUR_MS)
  const createFormatter = vi.spyOn(Intl, 'DateTimeFormat')
  onTestFinished(() => createFormatter.mockRestore())

  expect(offsetMsAt('Europe/Berlin', Date.UTC(2026, 6, 1))).toBe(2 * HOUR_MS)
  expect(createFormatter).not.toHaveBeenCalled()
})
