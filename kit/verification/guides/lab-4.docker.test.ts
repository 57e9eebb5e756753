import { testGuideCommands } from './guide-commands.ts'

testGuideCommands(4, ['docker', 'kubectl'], {
  '4.1 Predict': { 'kubectl get --raw': /BOOKMARK/ },
  '4.2 Predict': { 'npx tsx': /^0\.005\n.*\n655\.36\n$/s },
  '4.3 Predict': { 'kubectl get pods': [/^NAME.*\n(web-.* Running .*\n){4}$/, /^NAME.*\nweb-.* Running .*\n$/] },
  '4.4 Predict': {
    'kubectl get replicasets': /^NAME.*\n(web-.*\n){2}$/,
    'kubectl rollout history': /^REVISION.*\n2 .*\n3 .*\n+$/m,
  },
  '4.5 Predict': { 'kubectl get replicasets': /(?=.* 8 +8 +8 )(?=.* 5 +5 +0 )/s },
  '4.6 Experiment': {
    'kubectl describe node': /unreachable:NoExecute/,
    'kubectl get deployment': /shop +[12]\/3/,
    'kubectl get pods': /1\/1 +Terminating/,
  },
  '4.7 Predict': { 'kubectl get endpointslices': /lonely-\w+ +IPv4 +<unset> +<unset>/ },
  '4.8 Predict': { 'kubectl get namespace': /finalizers remaining: example\.com\/nobody/ },
  '4.9 Predict': { 'kubectl get service front': [/LoadBalancer +\S+ +\d/, /loadBalancer: \{\}/] },
  '4.11 Check your work': { 'kubectl get jobs': /hello +Complete/, 'kubectl get pod -l job-name=hello': /^$/ },
  '4.12 Check your work': { 'kubectl get jobs': /tick-\d+ +Complete/ },
  '4.13 Predict': { 'kubectl drain': /--ignore-daemonsets/ },
  '4.13 Check your work': {
    'kubectl get pods': [/(node-watch.* Running .*\n){3}/, /^NAME.*\n(node-watch.* Running .* node-[13] .*\n){2}$/],
  },
  '4.14 Predict': { 'kubectl get pods': /counter-1 .*Terminating/ },
  '4.14 Check your work': { 'kubectl get pods': /counter-1 .*Running/ },
  // Older than the command that undid the update: it is still the pod that cannot start.
  '4.15 Predict': { 'kubectl get pods': [/counter-1 .*Pending/, /counter-1 +0\/1 +Pending +0 +([2-9]\ds|\d+m)/] },
  '4.15 Check your work': { 'kubectl get pods': /counter-1 .*Terminating.*counter-0 .*Terminating/s },
  '4.16 Predict': { 'kubectl describe hpa': /missing request for cpu/ },
  '4.16 Check your work': { 'kubectl get hpa': /cpu: \d+%\/80% +3 +5 +3 / },
  '4.17 Predict': { 'kubectl describe pvc': /WaitForFirstConsumer/ },
  '4.17 Check your work': { 'kubectl logs': /was started ([2-9]|\d\d+) times/ },
  '4.19 Predict': { 'kubectl get configmap': /^\["example\.com\/dns"\]$/ },
})
