/** The debrief: what a player reads after an incident, about its cause, its timeline and its repair. */
import { listed } from '#kit/counted.ts'
import { type IncidentVerdict, judge } from './check.ts'
import type { Explanation } from './incident.ts'
import type { Run } from './start.ts'
import type { Moment } from './timeline.ts'
import { clockTime } from './traffic-command.ts'

export interface Debrief extends Explanation {
  readonly timeline: readonly Moment[]
  /** A terminal script. */
  readonly repair: string
}

export function debriefOf({ scenario, timeline }: Run): Debrief {
  const [repair = ''] = Object.values(scenario.repairs)
  return { ...scenario.debrief, timeline: timeline.moments, repair }
}

/**
 * Runs the check on this very cluster. The check causes trouble of its own, so the timeline ends where it begins.
 *
 * A player may ask for the check before the timeline has the recovery. Then the check's result takes its place.
 */
export async function judgeWithDebrief(run: Run): Promise<IncidentVerdict & { readonly debrief: string }> {
  const { moments, failingRoutes } = run.timeline
  const atMs = run.cluster.elapsedMs
  const verdict = await judge(run)
  if (verdict.solved && failingRoutes.length > 0)
    moments.push({ atMs, text: `The check finds that requests for ${listed(failingRoutes)} succeed again.` })
  return { ...verdict, debrief: debriefText(run, moments) }
}

/** Markdown that also reads well as plain text. */
export function debriefText(run: Run, timeline: readonly Moment[] = run.timeline.moments): string {
  const { cause, path, manifest, repair, inPowerShell, prevention, inRealClusters, step, outage } = debriefOf(run)
  const block = (language: string, text: string) => `\`\`\`${language}\n${text}\n\`\`\``
  // Each line begins with a time, so no text of the player can close the block.
  const lines = timeline.map(({ atMs, text }) => `${clockTime(atMs)}  ${text}`)
  const isTicket = run.incident.kind === 'ticket'
  const sections = {
    [isTicket ? 'What it takes' : 'The cause']: cause,
    'What happened': block('text', lines.join('\n')),
    'The shortest way': path.map(({ command, meaning }, at) => `${at + 1}. \`${command}\`: ${meaning}`).join('\n'),
    'Our shop.yaml': manifest && block('yaml', manifest.trimEnd()),
    [isTicket ? 'Our commands' : 'One repair']: repair && block('sh', repair),
    'In PowerShell': inPowerShell,
    [isTicket ? 'Good habits' : 'Prevention']: prevention,
    'In a real cluster': inRealClusters,
    'The mechanism': `You build it in step ${step}: \`npm run guide ${step}\`.`,
    'A real outage': outage && `${outage.story}\n\n[${outage.name}](${outage.url})`,
  }
  return Object.entries(sections)
    .flatMap(([title, text]) => (text ? [`## ${title}\n\n${text}\n`] : []))
    .join('\n')
}
