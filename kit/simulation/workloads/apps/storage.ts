/** Applications with volumes. */
import { resources } from '#kit/api/resources.ts'
import { type App, manifest } from './manifest.ts'
import { replicated } from './pod-templates.ts'

const accessModes = ['ReadWriteOnce']
const claimFor = (storage: string) => ({ accessModes, resources: { requests: { storage } } })

/** From 8 on, the order of the pods' names is not that of their ordinals. */
export const db: App = (random) => {
  const whenDeleted = random.pick(['Retain', 'Delete'])
  const whenScaled = random.pick(['Retain', 'Delete'])
  const spec = {
    ...replicated(random, 'db', {}, { volumeMounts: [{ name: 'data', mountPath: '/data' }] }),
    serviceName: 'db',
    ordinals: { start: random.pick([0, 8]) },
    podManagementPolicy: random.pick(['OrderedReady', 'OrderedReady', 'Parallel']),
    updateStrategy: random.pick([{}, {}, { rollingUpdate: { partition: 1 } }, { type: 'OnDelete' }]),
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: claimFor('1Gi') }],
    persistentVolumeClaimRetentionPolicy: { whenDeleted, whenScaled },
  }
  const headless = {
    clusterIP: 'None',
    selector: { app: 'db' },
    ports: random.chance(0.7)
      ? [{ name: 'sql', port: 80, targetPort: 8080, protocol: random.pick(['TCP', 'UDP']) }]
      : [],
    publishNotReadyAddresses: random.chance(0.3),
  }
  return [manifest(resources.statefulSets, 'db', { spec }), manifest(resources.services, 'db', { spec: headless })]
}

/** Volumes that an administrator has made, and claims for them. One volume may be reserved for its claim. */
export const archive: App = (random) => {
  const storageClassName = random.pick(['', 'manual'])
  const volume = (name: string, storage: string, more = {}) =>
    manifest(resources.persistentVolumes, name, {
      spec: { accessModes, storageClassName, capacity: { storage }, hostPath: { path: `/disks/${name}` }, ...more },
    })
  const claim = (name: string, storage: string) =>
    manifest(resources.persistentVolumeClaims, name, { spec: { ...claimFor(storage), storageClassName } })
  const reservation = random.chance(0.5) ? { claimRef: { namespace: 'default', name: 'photos' } } : {}
  return [
    volume('large', '10Gi', reservation),
    volume('medium', '2Gi'),
    volume('small', '900Mi'),
    claim('photos', '1Gi'),
    claim('videos', random.pick(['2Gi', '5Gi'])),
  ]
}
