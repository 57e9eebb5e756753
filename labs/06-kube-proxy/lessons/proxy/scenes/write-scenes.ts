/** Scenes of the lessons that are about the write: when it is needed, and what the kernel refuses. */
import type { Scene } from '#simulation/judge/scenes.ts'
import { CHANGE_MS } from '../../../tests/small-world.ts'
import type { PacketWorld } from '../packet-world.ts'
import { A, atPort8080, B, C, type DefineScene, expectPods, replacePod, SOURCE, serve, WEB } from './moves.ts'

/** A proxy that writes every ten seconds stays below this. */
const MAX_WRITES_IN_QUIET_MINUTE = 15
/** A pass comes at least once a second, so this is time enough for "at once". */
const AT_ONCE_MS = 2_500
/** Ten seconds, and the time until the pass after them has written. */
const RESYNC_MS = 10_000 + AT_ONCE_MS

export function writeScenes(scene: DefineScene): Scene[] {
  return [
    scene('the rules vanish, and a quiet minute follows', SOURCE, {
      scenario: "The node's firewall is reloaded, and all your rules are gone. Then nothing changes for a minute.",
      rule: `Lost rules are back within about ten seconds. At rest, write at most ${MAX_WRITES_IN_QUIET_MINUTE} times a minute.`,
      async play(world, judge) {
        await serve(world, [A], 0)
        await afterNextWrite(world)
        world.loseRules()
        await expectPods(world, WEB, [`${A}:8080`], 1, RESYNC_MS)
        const before = world.writes
        await judge.run(60_000)
        const writes = world.writes - before
        if (writes <= MAX_WRITES_IN_QUIET_MINUTE) return
        judge.fail(
          `You have written all rules ${writes} times in a quiet minute. At most ${MAX_WRITES_IN_QUIET_MINUTE} are allowed.`,
        )
      },
    }),
    scene('each change is written at once', SOURCE, {
      scenario: 'Right after a write, a pod is replaced. Right after the next, a Service without pods is created.',
      rule: 'Skip a write only if the rules of both tables are the same as in the last one.',
      async play(world, judge) {
        await serve(world, [A], 0)
        replacePod(world)
        await expectPods(world, WEB, [`${B}:8080`], 0, AT_ONCE_MS)
        judge.note('somebody creates a Service without pods')
        world.addService('empty', '10.96.0.20')
        await expectPods(world, { destination: '10.96.0.20' }, 'rejected', 1, AT_ONCE_MS)
      },
    }),
    scene('a write that has failed does not count', SOURCE, {
      scenario: 'A pod is replaced, and the next write fails.',
      rule: 'Remember rules as written only after the write has succeeded, so that the next pass tries again.',
      async play(world) {
        await serve(world, [A], 0)
        world.failures = 1
        replacePod(world)
        await expectPods(world, WEB, [`${B}:8080`], 1, 2 * AT_ONCE_MS)
      },
    }),
    scene('a Service grows, and then a pod is replaced', SOURCE, {
      scenario: 'The Service gets a second pod. A little later, its first pod is replaced by a third one.',
      rule: 'Each change of the pods reaches the rules at once.',
      async play(world, judge) {
        await serve(world, [A], 0)
        judge.note(`web gets a second pod, at ${B}`)
        world.setSlice('web-1', [A, B])
        await expectPods(world, WEB, atPort8080([A, B]), 2, AT_ONCE_MS)
        judge.note(`the pod at ${A} is replaced by one at ${C}`)
        world.setSlice('web-1', [B, C])
        await expectPods(world, WEB, atPort8080([B, C]), 4, AT_ONCE_MS)
      },
    }),
    scene('somebody mistypes a port', SOURCE, {
      scenario:
        'Somebody creates the Service typo, with the port 80800. Then the pod of web is replaced. Later come ' +
        'Services with the ports 80.5 and 0.',
      rule: 'A Service that makes no sense gets no rule, and harms no other Service.',
      async play(world, judge) {
        const addTypo = (name: string, clusterIP: string, port: number) => {
          judge.note(`somebody creates the Service ${name}, with the port ${port}`)
          world.addService(name, clusterIP, [{ protocol: 'TCP', port, targetPort: 8080 }])
          world.setSlice(`${name}-1`, [C])
        }
        await serve(world, [A], 1)
        addTypo('typo', '10.96.0.20', 80_800)
        await judge.run(2_000)
        replacePod(world)
        await expectPods(world, WEB, [`${B}:8080`], 2)
        addTypo('half', '10.96.0.21', 80.5)
        addTypo('zero', '10.96.0.22', 0)
        await judge.run(2_000)
        judge.note('the pod of web is replaced again')
        world.setSlice('web-1', [A])
        await expectPods(world, WEB, [`${A}:8080`], 2)
        await world.expect([world.leadsTo({ destination: '10.96.0.22', port: 0 }, 'untouched')])
      },
    }),
  ]
}

/** A proxy's memory is freshest then, so it is the worst moment to lose the rules. */
async function afterNextWrite(world: PacketWorld): Promise<void> {
  const before = world.writes
  const untilMs = world.elapsedMs + CHANGE_MS
  while (world.writes === before && world.elapsedMs < untilMs) await world.judge.run(100)
}
