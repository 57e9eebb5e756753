/** Step 2.5: everything that is wrong, with the path of the field, in upstream's words. */
import { describe, expect } from 'vitest'
import { goValue } from '#apiserver/given/validation/field-errors.ts'
import * as metadataModule from '#apiserver/validation/metadata.ts'
import * as podModule from '#apiserver/validation/pod.ts'
import * as templateModule from '#apiserver/validation/template.ts'
import type { ApiObject, Container, LabelSelector, ObjectMeta, PodSpec, PodTemplateSpec } from '#kit/api/objects.ts'
import type { FieldError } from '#kit/contracts/apiserver.ts'
import { expectSameItems, inAnyOrder } from '#testing/by-meaning.ts'
import { withFrozenInputs } from '#testing/deep-freeze.ts'
import { labTest, noteInput, noteRule } from '#testing/lab-test.ts'
import { expectRows, stored, texts } from './fixtures.ts'

const { validateMetadata, validateMetadataUpdate } = withFrozenInputs(metadataModule)
const { validatePodSpec, validateResources } = withFrozenInputs(podModule)
const { validateSelectorAndTemplate } = withFrozenInputs(templateModule)

const META = 'apimachinery pkg/api/validation/objectmeta.go'
const POD = 'kubernetes pkg/apis/core/validation/validation.go'
const main = { name: 'main', image: 'web:1' }

/** Kubernetes gives an owner its index in an error. One without an index is fine, too. */
const withoutOwnerIndex = (text: string) => text.replace(/ownerReferences\[\d+\]/, 'ownerReferences')
const fieldsOf = (errors: readonly FieldError[]) => errors.map(({ field }) => withoutOwnerIndex(field))
/** Of each error, the field and the value that it calls invalid. */
const invalidIn = (metadata: ObjectMeta) =>
  validateMetadata({ metadata }).map(
    ({ field, message }) => `${withoutOwnerIndex(field)} ${/^Invalid value: (".*?")/.exec(message)?.[1]}`,
  )

/** Each row is an input, and its errors in any order. */
function expectErrors<Input>(
  errorsOf: (input: Input) => readonly unknown[],
  rows: readonly (readonly [input: NoInfer<Input>, expected: readonly unknown[]])[],
): void {
  expectRows(
    (input: Input) => inAnyOrder(errorsOf(input)),
    rows.map(([input, expected]) => [input, inAnyOrder(expected)] as const),
  )
}

describe('metadata', () => {
  labTest(
    'is fine when names, labels and annotations are well formed',
    {
      scenario: 'A pod with a label with a prefix, an empty label value, an annotation key in capitals, and an owner.',
      rule: 'Valid values give no errors.',
      source: META,
    },
    () => {
      const metadata = {
        name: 'web-1.example',
        labels: { app: 'web', 'example.com/tier': '' },
        annotations: { 'Example.com/Note': 'any text at all: ☺' },
        ownerReferences: [{ apiVersion: 'apps/v1', kind: 'ReplicaSet', name: 'web', uid: 'u' }],
      }
      expect(validateMetadata({ metadata })).toEqual([])
    },
  )

  labTest(
    'needs a name',
    {
      scenario: 'An object without a name, and without generateName.',
      rule: 'metadata.name: Required value.',
      source: META,
    },
    () => {
      const missing = {
        reason: 'FieldValueRequired',
        field: 'metadata.name',
        message: 'Required value: name or generateName is required',
      }
      expectErrors(
        (object: ApiObject) => validateMetadata(object),
        [
          [{ metadata: {} }, [missing]],
          [{}, [missing]],
        ],
      )
    },
  )

  labTest(
    'must have a valid name for its kind',
    {
      scenario: 'BAD_NAME for a pod; web.shop for a namespace, which must be one DNS label; 1web for a Service.',
      rule: 'Names become parts of DNS names; which parts depends on the kind.',
      source: 'apimachinery pkg/util/validation/validation.go',
    },
    () => {
      expect(texts(validateMetadata({ metadata: { name: 'BAD_NAME' } }))).toEqual([
        "metadata.name: Invalid value: \"BAD_NAME\": a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and must start and end with an alphanumeric character (e.g. 'example.com', regex used for validation is '[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*')",
      ])
      noteRule('The parameter nameFormat says which names are valid. nameProblem needs it.')
      type Name = { name: string; nameFormat?: Parameters<typeof validateMetadata>[1] }
      expectErrors(
        ({ name, nameFormat }: Name) => fieldsOf(validateMetadata({ metadata: { name } }, nameFormat)),
        [
          [{ name: 'web.shop' }, []],
          [{ name: 'web.shop', nameFormat: 'dns-label' }, ['metadata.name']],
          [{ name: '1web', nameFormat: 'dns-1035-label' }, ['metadata.name']],
          [{ name: 'web1', nameFormat: 'dns-1035-label' }, []],
        ],
      )
    },
  )

  labTest(
    'reports every bad label and annotation, not only the first',
    {
      scenario:
        'A label with a space in its key, one with a value that ends in a dash, an annotation with two slashes.',
      rule: 'All errors at once, each with the path of its field and the value that is wrong.',
      source: META,
    },
    () => {
      expectErrors(invalidIn, [
        [{ name: 'web', labels: { 'a b': 'ok', ok: 'bad-' } }, ['metadata.labels "a b"', 'metadata.labels "bad-"']],
        [
          { name: 'web', annotations: { ok: 'x', 'a/b/c': 'x', 'a b': 'x' } },
          ['metadata.annotations "a/b/c"', 'metadata.annotations "a b"'],
        ],
      ])
      noteRule('Of a label, both the key and the value are checked.')
      expectErrors(invalidIn, [
        [{ name: 'web', labels: { 'a b': 'bad-' } }, ['metadata.labels "a b"', 'metadata.labels "bad-"']],
      ])
      noteRule('The key of a label must not have capital letters in its prefix.')
      expectErrors(invalidIn, [
        [{ name: 'web', labels: { 'Example.com/a': 'x' } }, ['metadata.labels "Example.com/a"']],
      ])
      noteRule('No error ends the validation.')
      const ownerReferences = [{ apiVersion: 'v1', kind: 'Node', name: 'n', uid: '' }]
      const allWrong = { labels: { 'a b': 'x' }, annotations: { 'a b': 'x' }, ownerReferences }
      const all = ['metadata.name', 'metadata.labels', 'metadata.annotations', 'metadata.ownerReferences.uid']
      expectErrors(
        (metadata: ObjectMeta) => fieldsOf(validateMetadata({ metadata })),
        [
          [allWrong, all],
          [{ name: 'BAD', ...allWrong }, all],
        ],
      )
    },
  )

  labTest(
    'limits the total size of annotations',
    {
      scenario:
        'Annotations of exactly 256 KiB, keys included, and with one byte more; then letters of two bytes each.',
      rule: 'Bytes of all keys and values count. `kubectl apply` keeps a copy of the file in an annotation, and large files do not fit.',
      source: `${META} (ValidateAnnotationsSize)`,
    },
    () => {
      const limit = 256 * 1024
      const weighing = (bytes: number) => ({
        name: 'web',
        annotations: { one: 'x'.repeat(bytes - 6 - 9), two: '123456789' },
      })
      noteInput('two annotations with 262144 bytes in all')
      expect(validateMetadata({ metadata: weighing(limit) })).toEqual([])
      noteInput('two annotations with 262145 bytes in all')
      expect(texts(validateMetadata({ metadata: weighing(limit + 1) }))).toEqual([
        'metadata.annotations: Too long: may not be more than 262144 bytes',
      ])
      noteInput('an annotation with 131072 times "é", which has two bytes')
      const wide = { name: 'web', annotations: { one: 'é'.repeat(limit / 2) } }
      expect(fieldsOf(validateMetadata({ metadata: wide }))).toEqual(['metadata.annotations'])
    },
  )

  labTest(
    'needs complete owner references',
    {
      scenario: 'The second owner of an object has neither uid nor kind.',
      rule: 'Without a uid, a later object with the same name could be mistaken for the owner. All four fields are required.',
      source: `${META} (validateOwnerReference)`,
    },
    () => {
      const ownerReferences = [
        { apiVersion: 'v1', kind: 'Node', name: 'n', uid: 'u' },
        { apiVersion: 'v1', kind: '', name: 'n', uid: '' },
      ]
      const errors = texts(validateMetadata({ metadata: { name: 'web', ownerReferences } })).map(withoutOwnerIndex)
      // Older versions of Kubernetes call the empty value invalid. That is fine, too.
      expect(errors.map((error) => error.replace(/Invalid value: "": (kind|uid) /, 'Required value: '))).toEqual([
        'metadata.ownerReferences.kind: Required value: must not be empty',
        'metadata.ownerReferences.uid: Required value: must not be empty',
      ])
      noteRule('Every field of every owner is checked.')
      const empty = { apiVersion: '', kind: '', name: '', uid: '' }
      const fields = ['.apiVersion', '.kind', '.name', '.uid', '.kind', '.uid']
      expectErrors(
        (metadata: ObjectMeta) => fieldsOf(validateMetadata({ metadata })),
        [
          [
            { name: 'web', ownerReferences: [empty, ownerReferences[1]!] },
            fields.map((field) => `metadata.ownerReferences${field}`),
          ],
        ],
      )
    },
  )

  labTest(
    'takes no new finalizers after the deletion',
    {
      scenario:
        'A pod is being deleted, and has the finalizer x. An update adds y and z. Other updates are shown as input.',
      rule: 'No update may make a deletion wait for another finalizer. The error names only the finalizers at fault.',
      source: `${META} (ValidateObjectMetaAccessorUpdate)`,
    },
    () => {
      const deleted = stored({ deletionTimestamp: '2026-01-01T00:00:00Z', finalizers: ['x'] })
      expect(validateMetadataUpdate({ metadata: { finalizers: ['x', 'y', 'z'] } }, deleted)).toEqual([
        {
          reason: 'FieldValueForbidden',
          field: 'metadata.finalizers',
          // The list as JSON is fine, too.
          message: expect.stringMatching(
            /^Forbidden: no new finalizers can be added if the object is being deleted, found new finalizers (\[\]string\{"y", "z"\}|\["y","z"\])$/,
          ),
        },
      ])
      const deletionTimestamp = '2026-01-01T00:00:00Z'
      const errorsOf = ({ old, sent }: { old: ObjectMeta; sent: ObjectMeta }) =>
        fieldsOf(validateMetadataUpdate({ metadata: sent }, stored({ ...old })))
      expectErrors(errorsOf, [
        [{ old: { deletionTimestamp, finalizers: ['x'] }, sent: { finalizers: ['y'] } }, ['metadata.finalizers']],
        [{ old: { deletionTimestamp }, sent: { finalizers: ['y'] } }, ['metadata.finalizers']],
        [{ old: { deletionTimestamp, finalizers: ['x'] }, sent: {} }, []],
        [{ old: { deletionTimestamp, finalizers: ['x', 'y'] }, sent: { finalizers: ['y', 'x'] } }, []],
      ])
      noteRule('An object that is not being deleted may get new finalizers.')
      expectErrors(errorsOf, [[{ old: {}, sent: { finalizers: ['y'] } }, []]])
    },
  )
})

describe('a pod’s spec', () => {
  const wrongFields = (spec: PodSpec) => fieldsOf(validatePodSpec(spec, 'p'))
  labTest(
    'needs at least one container',
    {
      scenario: 'An empty list of containers, in a pod and in a template.',
      rule: 'The error has the path of the field, also in a template.',
      source: `${POD} (validateContainers)`,
    },
    () => {
      expect(texts(validatePodSpec({ containers: [] }, 'spec'))).toEqual(['spec.containers: Required value'])
      expect(texts(validatePodSpec({ containers: [] }, 'spec.template.spec'))).toEqual([
        'spec.template.spec.containers: Required value',
      ])
      noteRule('An init container does not count as the container that a pod needs.')
      expectErrors(wrongFields, [[{ initContainers: [main], containers: [] }, ['p.containers']]])
      noteRule('No error ends the validation, and all errors begin with the given path.')
      const volumes = [{ name: 'a' }, { name: 'a' }]
      expectErrors(wrongFields, [
        [
          { volumes, initContainers: [{ name: 'init' }], containers: [], restartPolicy: 'x', dnsPolicy: 'x' },
          ['p.volumes[1].name', 'p.containers', 'p.initContainers[0].image', 'p.restartPolicy', 'p.dnsPolicy'],
        ],
      ])
      noteRule('The order of the errors is: volumes, containers, policies.')
      expectRows(wrongFields, [
        [
          { volumes, containers: [{ name: 'main' }], dnsPolicy: 'x' },
          ['p.volumes[1].name', 'p.containers[0].image', 'p.dnsPolicy'],
        ],
      ])
    },
  )

  labTest(
    'reports the errors of all containers',
    {
      scenario: 'An init container without an image, and two app containers: the first has port 0, the second no name.',
      rule: 'Each error has the path of its field, with the index of the container.',
      source: `${POD} (validateContainers)`,
    },
    () => {
      const spec = {
        initContainers: [{ name: 'init' }],
        containers: [
          { ...main, ports: [{ containerPort: 0 }] },
          { name: '', image: 'b' },
        ],
      }
      expectSameItems(texts(validatePodSpec(spec, 'spec')), [
        'spec.initContainers[0].image: Required value',
        'spec.containers[0].ports[0].containerPort: Required value',
        'spec.containers[1].name: Required value',
      ])
    },
  )

  labTest(
    'needs unique names for containers and volumes',
    {
      scenario: 'Two volumes called data; an app container called like an init container.',
      rule: 'Names are distinct among all containers of a pod, and among its volumes.',
      source: `${POD} (validateContainers, ValidateVolumes)`,
    },
    () => {
      const spec = {
        volumes: [{ name: 'data' }, { name: 'data' }],
        initContainers: [main],
        containers: [main, { ...main, name: 'other' }],
      }
      // Kubernetes blames the init container. To blame the other one is fine, too.
      const errorsIf = (list: string) => [
        { reason: 'FieldValueDuplicate', field: 'spec.volumes[1].name', message: 'Duplicate value: "data"' },
        { reason: 'FieldValueDuplicate', field: `spec.${list}[0].name`, message: 'Duplicate value: "main"' },
      ]
      expect(validatePodSpec(spec, 'spec')).toBeOneOf([errorsIf('initContainers'), errorsIf('containers')])
      const other = { ...main, name: 'other' }
      expectErrors(wrongFields, [
        [{ containers: [main, other, main, main] }, ['p.containers[2].name', 'p.containers[3].name']],
        [{ initContainers: [main, main], containers: [other] }, ['p.initContainers[1].name']],
        [
          { volumes: [{ name: 'a' }, { name: 'b' }, { name: 'a' }, { name: 'b' }], containers: [main] },
          ['p.volumes[2].name', 'p.volumes[3].name'],
        ],
        [{ volumes: [{ name: 'main' }], containers: [main] }, []],
      ])
      noteRule('A container with a used name is validated, too.')
      expectErrors(wrongFields, [
        [
          { containers: [main, { name: 'main' }, { name: 'other' }] },
          ['p.containers[1].image', 'p.containers[1].name', 'p.containers[2].image'],
        ],
      ])
    },
  )

  labTest(
    'allows containers to mount only existing volumes',
    {
      scenario: 'A container mounts data and logs; the pod has only data.',
      rule: 'Every container is checked against the volumes of the pod.',
      source: `${POD} (ValidateVolumeMounts)`,
    },
    () => {
      const volumeMounts = [
        { name: 'data', mountPath: '/data' },
        { name: 'logs', mountPath: '/logs' },
      ]
      const spec = { volumes: [{ name: 'data' }], containers: [{ ...main, volumeMounts }] }
      expect(texts(validatePodSpec(spec, 'spec'))).toEqual([
        'spec.containers[0].volumeMounts[1].name: Not found: "logs"',
      ])
      const init = { name: 'init', image: 'a', volumeMounts }
      expectErrors(wrongFields, [
        [{ volumes: [{ name: 'data' }, { name: 'logs' }], initContainers: [init], containers: [main] }, []],
      ])
    },
  )

  labTest(
    'accepts only known policies',
    {
      scenario: 'restartPolicy: Sometimes, dnsPolicy: Whatever.',
      rule: 'Unsupported value, with the list of those that are supported.',
      source: `${POD} (validateRestartPolicy, validateDNSPolicy)`,
    },
    () => {
      const spec = { containers: [main], restartPolicy: 'Sometimes', dnsPolicy: 'Whatever' }
      expect(texts(validatePodSpec(spec, 'spec'))).toEqual([
        'spec.restartPolicy: Unsupported value: "Sometimes": supported values: "Always", "OnFailure", "Never"',
        'spec.dnsPolicy: Unsupported value: "Whatever": supported values: "ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"',
      ])
      expectErrors(wrongFields, [[{ containers: [main], restartPolicy: 'OnFailure', dnsPolicy: 'None' }, []]])
    },
  )
})

describe('resources', () => {
  const wrongFields = (resources: Container['resources']) => fieldsOf(validateResources(resources, 'r'))
  labTest(
    'request no more than their limit',
    {
      scenario: 'cpu: request 2, limit 1; memory: request 1Gi, limit 1024Mi; and a request without any limit.',
      rule: 'Quantities are compared by amount, not as text. Without a limit, any request is valid.',
      source: `${POD} (ValidateContainerResourceRequirements)`,
    },
    () => {
      const resources = {
        requests: { cpu: '2', memory: '1Gi', 'example.com/gpu': '4' },
        limits: { cpu: '1', memory: '1024Mi' },
      }
      expect(validateResources(resources, 'spec.containers[0].resources')).toEqual([
        {
          reason: 'FieldValueInvalid',
          field: 'spec.containers[0].resources.requests',
          message: 'Invalid value: "2": must be less than or equal to cpu limit of 1',
        },
      ])
      noteRule('Resources, limits and requests may be missing.')
      expectErrors(wrongFields, [
        [undefined, []],
        [{ limits: { cpu: '1' } }, []],
        [{ requests: { cpu: '1' } }, []],
      ])
      noteRule('Every request is compared with its limit. The error shows both as they were sent.')
      const several = { requests: { gpu: '1', cpu: '2000m', memory: '2Gi' }, limits: { cpu: '1500m', memory: '1Gi' } }
      noteInput(several)
      expectSameItems(texts(validateResources(several, 'r')), [
        'r.requests: Invalid value: "2000m": must be less than or equal to cpu limit of 1500m',
        'r.requests: Invalid value: "2Gi": must be less than or equal to memory limit of 1Gi',
      ])
    },
  )

  labTest(
    'are compared with their units',
    {
      scenario: 'Requests and limits have different units. One limit is 0.',
      rule: 'A quantity is a number and a unit: 500m is less than 1, and 1Gi is more than 1G. A limit of 0 is a limit.',
      source: `${POD} (ValidateContainerResourceRequirements)`,
    },
    () => {
      const isValid = (name: string, request: string, limit: string) =>
        validateResources({ requests: { [name]: request }, limits: { [name]: limit } }, 'r').length === 0
      expect({
        '500m of 1': isValid('cpu', '500m', '1'),
        '2 of 1500m': isValid('cpu', '2', '1500m'),
        '512Mi of 1Gi': isValid('memory', '512Mi', '1Gi'),
        '1Gi of 1G': isValid('memory', '1Gi', '1G'),
        '1 of 0': isValid('cpu', '1', '0'),
      }).toEqual({ '500m of 1': true, '2 of 1500m': false, '512Mi of 1Gi': true, '1Gi of 1G': false, '1 of 0': false })
    },
  )

  labTest(
    'are quantities, and not negative',
    {
      scenario: 'A limit of "lots", a request of -1.',
      rule: 'The path names the resource in brackets.',
      source: `${POD} (ValidateResourceQuantityValue)`,
    },
    () => {
      expect(texts(validateResources({ limits: { cpu: 'lots' }, requests: { memory: '-1' } }, 'r'))).toEqual([
        'r.limits[cpu]: Invalid value: "lots": quantities must match the regular expression \'^([+-]?[0-9.]+)([eEinumkKMGTP]*[-+]?[0-9]*)$\'',
        'r.requests[memory]: Invalid value: "-1": must be greater than or equal to 0',
      ])
      noteRule('A validation throws nothing. A text that is no quantity is one error, and is not compared.')
      expectErrors(wrongFields, [
        [{ limits: { cpu: 'lots' }, requests: { cpu: '1' } }, ['r.limits[cpu]']],
        [{ limits: { cpu: '1' }, requests: { cpu: 'lots' } }, ['r.requests[cpu]']],
      ])
      noteRule('A text that is no quantity hides no other error.')
      expectErrors(wrongFields, [
        [
          { limits: { cpu: 'lots', memory: '1' }, requests: { cpu: '1', memory: '2' } },
          ['r.limits[cpu]', 'r.requests'],
        ],
      ])
    },
  )
})

describe('a selector and its template', () => {
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [main] } }
  const web = { matchLabels: { app: 'web' } }
  const wrongFields = (sent: { selector?: LabelSelector; template?: PodTemplateSpec; restartPolicy?: string }) =>
    fieldsOf(validateSelectorAndTemplate(sent.selector, sent.template, sent.restartPolicy ?? 'Always'))

  labTest(
    'must match',
    {
      scenario:
        'The pods of a Deployment have the label a=c, but its selector is a=b. Or they have app=web, and the selector is app in (db).',
      rule: 'If the selector does not match the template, the controller does not find its own pods, and creates new ones for ever.',
      source: 'kubernetes pkg/apis/apps/validation/validation.go (ValidatePodTemplateSpecForReplicaSet)',
    },
    () => {
      const other = { ...template, metadata: { labels: { a: 'c' } } }
      expect(texts(validateSelectorAndTemplate({ matchLabels: { a: 'b' } }, other, 'Always'))).toEqual([
        'spec.template.metadata.labels: Invalid value: {"a":"c"}: `selector` does not match template `labels`',
      ])
      const appIn = (...values: string[]) => ({ matchExpressions: [{ key: 'app', operator: 'In', values }] })
      expectErrors(wrongFields, [
        [{ selector: web, template }, []],
        [{ selector: web, template: { ...template, metadata: { labels: { app: 'web', tier: 'a' } } } }, []],
        [{ selector: appIn('web', 'api'), template }, []],
        [{ selector: appIn('db'), template }, ['spec.template.metadata.labels']],
        [{ selector: web, template: { spec: template.spec } }, ['spec.template.metadata.labels']],
      ])
    },
  )

  labTest(
    'are both required, and the selector must select',
    {
      scenario: 'The selector is missing or empty. The template may be missing or wrong, too.',
      rule: 'A missing selector and a missing template are an error each.',
      source: 'kubernetes pkg/apis/apps/validation/validation.go (ValidateDeploymentSpec)',
    },
    () => {
      noteInput('no selector and no template')
      const errors = validateSelectorAndTemplate(undefined, undefined, 'Always')
      // Kubernetes takes a missing template for an empty one, and also says that a missing selector does not match it.
      const asKubernetes = ['spec.selector', 'spec.template.metadata.labels', 'spec.template.spec.containers']
      if (fieldsOf(errors).sort().join() !== asKubernetes.join()) {
        expectSameItems(texts(errors), ['spec.selector: Required value', 'spec.template: Required value'])
      }
      noteRule('An empty selector is invalid, because it would match every pod of the namespace.')
      for (const selector of [{}, { matchLabels: {} }, { matchExpressions: [] }]) {
        noteInput({ selector })
        expect(texts(validateSelectorAndTemplate(selector, template, 'Always'))).toEqual([
          `spec.selector: Invalid value: ${goValue(selector)}: empty selector is invalid for deployment`,
        ])
      }
      noteRule('A validation throws nothing.')
      noteInput('a template without a spec')
      expect(() => wrongFields({ selector: web, template: { metadata: template.metadata } })).not.toThrow()
      noteRule('One mistake gives one error, and hides no other mistake.')
      const broken = { ...template, spec: { containers: [] } }
      expect(wrongFields({ template: broken }), 'without a selector').toContain('spec.template.spec.containers')
      expectErrors(wrongFields, [
        [{ selector: {}, template: broken }, ['spec.selector', 'spec.template.spec.containers']],
        [
          { selector: { matchLabels: { app: 'db' } }, template: broken },
          ['spec.template.metadata.labels', 'spec.template.spec.containers'],
        ],
      ])
    },
  )

  labTest(
    'make valid pods that restart as the controller expects',
    {
      scenario: 'A ReplicaSet whose template never restarts its container, which has no image.',
      rule: 'Pods that end would be replaced for ever. And a template is validated like a pod.',
      source: 'kubernetes pkg/apis/apps/validation/validation.go (ValidatePodTemplateSpecForReplicaSet)',
    },
    () => {
      const spec = { containers: [{ name: 'main' }], restartPolicy: 'Never' }
      const once = { metadata: template.metadata, spec }
      noteInput({ selector: web, template: once })
      expectSameItems(texts(validateSelectorAndTemplate(web, once, 'Always')), [
        'spec.template.spec.containers[0].image: Required value',
        'spec.template.spec.restartPolicy: Unsupported value: "Never": supported values: "Always"',
      ])
      noteRule('The restartPolicy of the template must be that of the parameter.')
      const restarting = (restartPolicy: string) => ({ ...template, spec: { containers: [main], restartPolicy } })
      expectErrors(wrongFields, [
        [{ restartPolicy: 'Always', selector: web, template: restarting('Always') }, []],
        [{ restartPolicy: 'Never', selector: web, template: restarting('Never') }, []],
      ])
      expect(texts(validateSelectorAndTemplate(web, restarting('Always'), 'Never')), 'for the parameter Never').toEqual(
        ['spec.template.spec.restartPolicy: Unsupported value: "Always": supported values: "Never"'],
      )
    },
  )
})
