/** Custom resources with the real kubectl: from the definition to the deletion of everything. */
import { expect, it } from 'vitest'
import { yamlText } from '#kit/yaml.ts'
import { widgetDefinition } from '../testing/definitions.ts'
import { describeKubectl } from '../testing/describe-kubectl.ts'

const widget = (name: string, spec: object) =>
  yamlText({ apiVersion: 'example.com/v1', kind: 'Widget', metadata: { name }, spec })

describeKubectl('custom resources', ({ output, failure }) => {
  it('defines a kind, and waits until it is served', async () => {
    const stdin = yamlText(widgetDefinition())
    expect(await output('apply -f -', { stdin })).toBe(
      'customresourcedefinition.apiextensions.k8s.io/widgets.example.com created\n',
    )
    expect(await output('wait --for=condition=Established crd/widgets.example.com')).toContain('condition met')
    expect(await output('api-resources --api-group=example.com')).toMatch(/widgets +wd +example.com\/v1 +true +Widget/)
    expect(await output('apply -f -', { stdin })).toContain('unchanged')
  })

  it('applies, lists, changes and deletes objects of the kind', async () => {
    expect(await output('apply -f -', { stdin: widget('a', { size: 1 }) })).toBe('widget.example.com/a created\n')
    expect(await output('apply -f -', { stdin: widget('a', { size: 2 }) })).toBe('widget.example.com/a configured\n')
    expect(await output('get wd')).toMatch(/^NAME +AGE\na +[\dms]+\n$/)
    await output(`patch widget a --type=merge -p '{"spec":{"color":"red"}}'`)
    expect(await output("get widget a -o 'jsonpath={.spec}'")).toBe('{"color":"red","size":2}')
    expect(await output('apply --server-side --force-conflicts -f -', { stdin: widget('b', { size: 1 }) })).toContain(
      'serverside-applied',
    )
    expect(await output('delete widget b')).toBe('widget.example.com "b" deleted\n')
  })

  it('explains the kind, and shows its columns', async () => {
    const spec = { type: 'object', properties: { size: { type: 'integer', description: 'How big it is.' } } } as const
    const additionalPrinterColumns = [{ name: 'Size', type: 'integer', jsonPath: '.spec.size' }]
    await output('apply -f -', { stdin: yamlText(widgetDefinition(spec, { additionalPrinterColumns })) })
    await expect.poll(() => output('get wd')).toMatch(/^NAME +SIZE\na +2\n$/)
    expect(await output('explain widget.spec')).toMatch(/KIND: +Widget.*size\s+<integer>\s+How big it is\./s)
  })

  it('deletes the definition with all objects', async () => {
    expect(await output('delete crd widgets.example.com')).toBe(
      'customresourcedefinition.apiextensions.k8s.io "widgets.example.com" deleted\n',
    )
    expect(await failure('get widgets')).toContain('the server could not find the requested resource')
    expect(await output('api-resources --api-group=example.com')).not.toContain('widgets')
  })
})
