/** The site's names in `npm run bench`. */
import type { Benchmark } from '#tests/bench/benchmark.ts'
import { pageMemory } from './page-memory.ts'
import { playgroundSpeed } from './playground-speed.ts'
import { servedSite } from './served-site.ts'
import { stepPage } from './step-page.ts'

export const benchmarks: readonly Benchmark[] = [servedSite, stepPage, playgroundSpeed, pageMemory]
