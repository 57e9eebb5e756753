import { testGuideCommands } from './guide-commands.ts'

testGuideCommands(6, ['docker', 'kubectl'], {
  '6.6 Experiment': {
    'docker exec': /--probability 0\.333.*--probability 0\.5/s,
    'kubectl exec customer': [/^( +\d+ Socks .*\n){3}$/, /^ +30 Socks .*\n$/],
  },
  // A machine without the program gets an error that names it.
  '6.7 Check your work': { 'docker exec': /conntrack/ },
  '6.8 Check your work': { 'kubectl exec client': /10\.96\./ },
  '6.10 Predict': { 'npx tsx': /\{ ingress: \[\](, egress: undefined)? \}/ },
  '6.11 Check your work': { 'kubectl exec client -- wget -T': /refused/i },
  '6.12 Check your work': { 'docker exec': /service-/ },
})
