import { describe, expect, it } from 'vitest'
import { resources } from '#kit/api/resources.ts'
import { rowOf } from './testing/all-kinds.ts'

const problems = (name: string, schedule: string, timeZone?: string) => {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'c', image: 'i:1' }] } }
  const spec = { schedule, timeZone, concurrencyPolicy: 'Allow', jobTemplate: { spec: { template } } }
  return rowOf(resources.cronJobs).validate!({ metadata: { name }, spec })
    .filter(({ field }) => !field.includes('jobTemplate'))
    .map(({ field, message }) => `${field}: ${message}`)
}

describe('a CronJob', () => {
  it('needs a valid schedule and an existing time zone', () => {
    expect(problems('c', '0 6 * * mon-fri', 'Europe/Berlin')).toEqual([])
    expect(problems('c', 'every minute', 'Mars/Base')).toEqual([
      'spec.schedule: Invalid value: "every minute": expected exactly 5 fields, found 2: [every minute]',
      'spec.timeZone: Invalid value: "Mars/Base": unknown time zone Mars/Base',
    ])
    expect(problems('c', 'TZ=UTC 0 6 * * *')[0]).toContain('use timeZone field instead')
    expect(problems('c', '@daily', 'Local')[0]).toContain('must be an explicit time zone')
  })

  it('has a name of at most 52 characters, because the names of its Jobs are longer', () => {
    expect(problems('c'.repeat(53), '@daily')[0]).toContain('must be no more than 52 characters')
  })
})
