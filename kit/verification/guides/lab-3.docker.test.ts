import { testGuideCommands } from './guide-commands.ts'

testGuideCommands(3, ['docker', 'kubectl'], {
  '3.2 Predict': { 'npx tsx': /cpu: 2000, memory: 2147483648/ },
  '3.3 Predict': { 'kubectl get pods': /Pending/ },
  '3.4 Predict': { 'kubectl get pods': /first +1\/1 .*second +0\/1 +Pending.*third +0\/1 +Pending/s },
  '3.5 Predict': { 'kubectl get nodes': /node-1.*node-2/s },
  '3.5 Check your work': { 'npm run cluster': /NodeAffinity/, 'kubectl get pod fast': /node-2/ },
  '3.6 Predict': { 'npm run cluster': /NodeResourcesFit/ },
  '3.7 Experiment': {
    'kubectl get events': /2 node\(s\) were unschedulable/,
    'kubectl get pods': /^(?=(.*node-1){3})(.*node-2){2}/s,
  },
  '3.8 Predict': { 'kubectl get pods': /(near-.*Running.*\n){10}/ },
  '3.10 Check your work': { 'kubectl get events': /Preempted by pod/ },
  '3.12 Check your work': { 'npm run cluster': /OwnPlugin/ },
})
