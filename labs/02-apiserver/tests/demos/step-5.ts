import { validateSelectorAndTemplate } from '#apiserver/validation/template.ts'
import type { Demo } from '#testing/demo.ts'

export const demo: Demo = {
  about:
    'A Deployment selects app=web, but its pods have app=wbe, so it would create pods for ever. Its author learns of all three mistakes at once.',
  play(tell) {
    const selector = { matchLabels: { app: 'web' } }
    const template = {
      metadata: { labels: { app: 'wbe' } },
      spec: { containers: [{ name: 'web' }], restartPolicy: 'Never' },
    }
    for (const { field, message } of validateSelectorAndTemplate(selector, template, 'Always')) {
      tell(field)
      tell(`  ${message}`)
    }
  },
}
