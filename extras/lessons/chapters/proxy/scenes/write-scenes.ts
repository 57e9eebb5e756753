/** Scenes of the lessons that are about the write: when it is needed, and what the kernel refuses. */
import { resources } from '#kit/api/resources.ts'
import { about } from '#simulation/judge/finding.ts'
import { YOU } from '#simulation/judge/messages.ts'
import type { Scene } from '#simulation/judge/scenes.ts'
import type { PacketWorld } from '../packet-world.ts'
import { A, atPort8080, B, C, type DefineScene, expectPods, port, replacePod, SOURCE, serve, WEB } from './moves.ts'

/** A proxy that writes every ten seconds stays below this. */
const MAX_WRITES_IN_QUIET_MINUTE = 15
/** A pass comes at least once a second, so this is time enough for "at once". */
const AT_ONCE_MS = 1_500
/** Ten seconds, and the time until the pass after them has written. */
const RESYNC_MS = 10_000 + AT_ONCE_MS

export function writeScenes(scene: DefineScene): Scene[] {
  return [
    scene('the rules vanish, and a quiet minute follows', SOURCE, {
      scenario:
        "In the very millisecond of your write, the node's firewall is reloaded, and all your rules are gone. Then " +
        'nothing changes for a minute.',
      rule: `Lost rules are back within about ten seconds. At rest, write at most ${MAX_WRITES_IN_QUIET_MINUTE} times a minute.`,
      async play(world, judge) {
        await serve(world, [A], 0)
        // Right after a write, a proxy's memory is freshest. So it is the worst moment to lose the rules.
        world.loseRules()
        await expectPods(world, WEB, [`${A}:8080`], 1, RESYNC_MS)
        const before = world.writes
        await judge.run(60_000)
        const writes = world.writes - before
        if (writes <= MAX_WRITES_IN_QUIET_MINUTE) return
        const message = `You have written all rules ${writes} times in a quiet minute. At most ${MAX_WRITES_IN_QUIET_MINUTE} are allowed.`
        judge.fail(about(YOU, message, 'It writes the same rules again and again.'))
      },
    }),
    scene('each change is written at once', SOURCE, {
      scenario:
        'Right after a write, a pod is replaced. Right after the next, a Service without pods is created, ' +
        'and then deleted.',
      rule: 'Skip a write only if the rules of both tables are the same as in the last one.',
      async play(world, judge) {
        const empty = { destination: '10.96.0.20' }
        await serve(world, [A], 0)
        replacePod(world)
        await expectPods(world, WEB, [`${B}:8080`], 0, AT_ONCE_MS)
        judge.note('somebody creates a Service without pods')
        world.addService('empty', empty.destination)
        await expectPods(world, empty, 'rejected', 1, AT_ONCE_MS)
        judge.note('that Service is deleted')
        world.delete(resources.services, 'empty')
        await expectPods(world, empty, 'untouched', 1, AT_ONCE_MS)
      },
    }),
    scene('a write that has failed does not count', SOURCE, {
      scenario:
        'A pod is replaced, and the next two writes fail. Then your chains are emptied, and a write fails again.',
      rule: 'Remember the rules and the time only after a write has succeeded, so that the next pass tries again.',
      async play(world) {
        await serve(world, [A], 0)
        replacePod(world)
        await failNextWrite(world, AT_ONCE_MS)
        await failNextWrite(world, AT_ONCE_MS)
        await expectPods(world, WEB, [`${B}:8080`], 1, AT_ONCE_MS)
        world.loseRulesIn('your chains')
        await failNextWrite(world, RESYNC_MS)
        await expectPods(world, WEB, [`${B}:8080`], 1, AT_ONCE_MS)
      },
    }),
    scene('the changes never pause', SOURCE, {
      scenario: 'The pod of another Service is replaced twice a second. Meanwhile, the pod of web is replaced, too.',
      rule: 'Write each change at once, also while other changes go on.',
      async play(world, judge) {
        world.addService('busy', '10.96.0.20')
        await serve(world, [A], 0)
        judge.note('from now on, the pod of the Service busy is replaced twice a second')
        function replaceBusyPod(count: number): void {
          world.setSlice('busy-1', [`10.244.4.${count}`])
          world.clock.setTimer(500, () => replaceBusyPod(count + 1))
        }
        replaceBusyPod(1)
        await judge.run(2_000)
        replacePod(world)
        await expectPods(world, WEB, [`${B}:8080`], 1, AT_ONCE_MS)
      },
    }),
    scene("the kernel's rules cannot be read", SOURCE, {
      scenario: 'For two minutes, each call of save fails. In that time, a pod is replaced.',
      rule: 'If save fails, you do not know which jumps the kernel has. Write nothing, and try again in the next pass.',
      async play(world, judge) {
        await serve(world, [A], 0)
        judge.always(world.hasAtMost(world.ruleCount))
        judge.note('each call of save fails')
        world.trouble.failsSave = () => true
        replacePod(world)
        await judge.run(120_000)
        judge.note('save works again')
        delete world.trouble.failsSave
        await expectPods(world, WEB, [`${B}:8080`], 1, AT_ONCE_MS)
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
    scene('bad values come before a good Service', SOURCE, {
      scenario:
        'Five bad Services are there when your proxy starts. Three have no pods, and a bad address, ' +
        'second port or protocol. Two have a bad second pod or slice. The port of web names no protocol.',
      rule: 'Check each value, also for a rule that rejects. After a bad Service, go on with the next one.',
      async play(world) {
        world.addService('bad-ip', 'any')
        world.addService('bad-port', '10.96.0.21', [port('first', 80), port('second', 80_800)])
        world.addService('bad-protocol', '10.96.0.22', [port('', 80, 'HTTP')])
        world.addService('bad-pod', '10.96.0.23')
        world.setSlice('bad-pod-1', [B, 'pod-7'])
        world.addService('bad-slice', '10.96.0.24')
        world.setSlice('bad-slice-1', [B])
        world.setSlice('bad-slice-2', [C], [port('', 80_800)])
        world.withoutDefaults(() => world.addService('web', WEB.destination, [{ port: 80 }]))
        world.setSlice('web-1', [A])
        world.start()
        await expectPods(world, WEB, [`${A}:8080`], 1)
        world.judge.note('the pod of web is deleted')
        world.setSlice('web-1', [])
        await expectPods(world, WEB, 'rejected', 1)
      },
    }),
  ]
}

/** Waits until a write has failed, or the time is over. */
async function failNextWrite(world: PacketWorld, withinMs: number): Promise<void> {
  const untilMs = world.elapsedMs + withinMs
  world.failures = 1
  while (world.failures > 0 && world.elapsedMs < untilMs) await world.judge.run(100)
}
