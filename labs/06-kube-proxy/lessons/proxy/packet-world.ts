/** A world of the proxy in which packets travel slowly, so that a picture can follow them through the rules. */
import type { Check } from '#simulation/judge/judge.ts'
import type { Walk } from '#testing/simulators/packet-walk.ts'
import { CHANGE_MS, type Connection, ProxyWorld } from '../../tests/small-world.ts'

export interface SentPacket {
  readonly number: number
  readonly connection: Connection
  readonly walk: Walk
  place: 'sender' | 'rules' | 'end'
}

const HOP_MS = 100

export class PacketWorld extends ProxyWorld {
  /** Those of the latest call of `tryOut`. */
  packets: SentPacket[] = []
  #count = 0

  /**
   * Gives the proxy time to make the check hold. Then it sends packets, and fails the scene if the check still does
   * not.
   *
   * The packets are shared out as the rules' probabilities say, so a few of them show what many would.
   */
  async tryOut(connection: Connection, count: number, check: Check): Promise<void> {
    this.packets = []
    const untilMs = this.elapsedMs + CHANGE_MS
    do await this.judge.run(HOP_MS)
    while (check() && this.elapsedMs < untilMs)
    for (let sent = 0; sent < count; sent++) {
      const walk = this.#walkAt(connection, (sent + 0.5) / count)
      const packet: SentPacket = { number: ++this.#count, connection, walk, place: 'sender' }
      this.packets.push(packet)
      for (const place of ['sender', 'rules', 'end'] as const) {
        packet.place = place
        await this.judge.run(HOP_MS)
      }
    }
    const problem = this.firstProblem([check])
    if (problem) this.judge.fail(problem)
  }

  /** @param share from 0 to 1 */
  #walkAt(connection: Connection, share: number): Walk {
    const walks = this.walks(connection)
    let sum = 0
    for (const walk of walks) {
      sum += walk.probability
      if (sum >= share) return walk
    }
    return walks.at(-1)!
  }
}
