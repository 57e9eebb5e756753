import { testGuideCommands } from './guide-commands.ts'

testGuideCommands(2, ['docker', 'kubectl'], {
  '2.1 Predict': { 'kubectl get pods --as=anna --watch': /cannot watch resource "pods"/ },
  '2.2 Predict': { 'kubectl replace': /Precondition failed: UID/ },
  '2.4 Predict': { 'kubectl run x': /Always/ },
  '2.5 Predict': { 'kubectl patch': /does not match template/ },
  '2.6 Predict': { "kubectl get pods -l 'env!": /plain/, "kubectl get pods -l 'env,": /No resources/ },
  '2.7 Predict': { 'kubectl get pods -l app=shop': /DELETED +web/ },
  '2.8 Predict': { 'kubectl patch': /may not be specified/ },
  '2.9 Predict': { 'kubectl get pod lost': /Terminating/ },
  '2.9 Experiment': {
    'kubectl get pod shop --watch': / 5 +Running.* 0 +Succeeded/s,
    'kubectl get pod shop': /Completed/,
  },
  '2.10 Predict': { 'kubectl auth can-i update pods': /^no/, 'kubectl auth can-i create pods': /^yes/ },
  '2.11 Predict': {
    'kubectl auth can-i get': /^yes/,
    'kubectl auth can-i list': /^no/,
    'kubectl create role all': /not currently held/,
  },
  '2.12 Check your work': { 'kubectl auth can-i': /^no/ },
  '2.13 Predict': {
    'curl -k $SERVER/api -H "Authorization: Bearer $(kubectl create token default)': /APIVersions/,
    curl: /Unauthorized/,
  },
  '2.13 Check your work': { 'kubectl create token': /"sub":"system:serviceaccount:default:default"/ },
  '2.14 Predict': { 'kubectl get configmap': /colour.*manager: kubectl-create/s },
  '2.14 Check your work': { 'kubectl get deployment': /subresource: scale/ },
  '2.15 Predict': { 'kubectl get deployment web': /4\/4/, 'kubectl get deployment shop': / 1\/1/ },
  '2.16 Check your work': { 'kubectl describe replicaset': /exceeded quota/, 'kubectl drain': /drained/ },
  '2.17 Check your work': { 'kubectl get backups': /keep: 7/ },
  '2.18 Check your work': { 'kubectl create configmap asked  ': /failed calling webhook/ },
})
