import { testGuideCommands } from './guide-commands.ts'

/** A scenario checks itself. When it fails, it says so before it names the page. */
const played = /This ran the solution\.\n\nOpen this page/

testGuideCommands(1, ['docker', 'kubectl', 'etcd', 'etcdctl'], {
  '1.1 Predict': { 'npm run trace': played },
  '1.2 Predict': { 'npm run trace': played },
  '1.3 Predict': { 'npm run trace': played },
  '1.4 Predict': { 'npx tsx': /ok: true, payloads: \[ <Buffer 6f 6e 65> \]/ },
  '1.6 Predict': { 'etcdctl get': /"revision":6,.*"create_revision":6,"mod_revision":6,"version":1,/ },
  '1.7 Predict': { printf: /duplicate key given in txn request/ },
  '1.8 Predict': { 'etcdctl watch': /^PUT\nz\n1\n$/ },
  '1.9 Predict': { 'npm run trace': played },
  '1.9 Check your work': { 'etcdctl get': /^hello\nworld\n$/, 'etcdctl endpoint status': /\| +true \|/ },
  '1.9 Experiment': { 'kubectl get deployment': /shop +3\/3/, sort: /was killed.*is leader in term/s },
  '1.10 Check your work': { 'etcdctl get lock': /^$/ },
  '1.11 Predict': { 'npm run trace': played },
  '1.12 Predict': { 'npm run trace': played },
  '1.12 Check your work': { 'LAB_MINE=1 npx vitest': /Test Files +1 passed \(1\)(?!.*Errors)/s },
  '1.13 Predict': { 'etcdctl put': /deadline exceeded|timed out/ },
})
