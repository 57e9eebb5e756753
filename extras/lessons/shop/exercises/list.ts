/** The exercises, by the id of their lesson. An id never changes, because records and links name it. */
import type { Exercise } from '../exercise.ts'
import { badDay, worseDay } from './bad-days.ts'
import { deletion, labels } from './controllers.ts'
import { readiness, undo } from './deployments.ts'
import { crash, image } from './kubelet.ts'
import { down, rush, service } from './proxy.ts'
import { night, open, pending } from './scheduler.ts'

/** In the order of the course. */
export const EXERCISES: Readonly<Record<string, Exercise>> = {
  'shop-open': open,
  'shop-pending': pending,
  'shop-night': night,
  'shop-labels': labels,
  'shop-delete': deletion,
  'shop-crash': crash,
  'shop-image': image,
  'shop-service': service,
  'shop-rush': rush,
  'shop-down': down,
  'shop-readiness': readiness,
  'shop-undo': undo,
  'shop-bad-day': badDay,
  'shop-worse-day': worseDay,
}
