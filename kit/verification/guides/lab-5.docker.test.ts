import { testGuideCommands } from './guide-commands.ts'

testGuideCommands(5, ['docker', 'kubectl'], {
  '5.1 Predict': { 'kubectl get node': /^\d+Ki \d+Ki/ },
  '5.4 Predict': { 'kubectl get pod crash': /CrashLoopBackOff/ },
  '5.4 Check your work': { 'kubectl get pod crash': /CrashLoopBackOff/ },
  '5.5 Predict': { 'npx tsx': /ContainerDied/ },
  '5.5 Experiment': { 'kubectl get pod shop': [/ 0 +<none>/, / 1 +137/] },
  '5.6 Predict': { 'kubectl get pod qos': /^Guaranteed$/ },
  '5.7 Predict': { 'npx tsx': /^2\n/ },
  '5.8 Check your work': { 'kubectl logs': /./, 'docker ps': /hello/ },
  '5.9 Predict': { 'npx tsx': /30 \{/ },
  '5.10 Predict': { 'kubectl get pod report': /Completed/ },
  '5.11 Check your work': { 'kubectl get pods': /(Error|Completed).*Pending/s },
  '5.12 Predict': { 'npx tsx': /pauseMs: 300000/ },
  '5.12 Check your work': { 'kubectl get pod typo': /ErrImagePull.*ImagePullBackOff/s },
  '5.13 Predict': { 'npx tsx': /failure 10\n$/ },
  '5.14 Predict': { '(cd': /No such file/ },
  '5.14 Check your work': { 'kubectl exec web': /\.\.data -> / },
})
