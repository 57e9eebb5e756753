import { testGuideCommands } from './guide-commands.ts'

testGuideCommands(6, ['docker', 'kubectl'], {
  '6.2 Predict': { 'node -p': /0\.333.*0\.222.*0\.148.*0\.296/s },
  '6.6 Check your work': { 'kubectl exec client': /hello/i, 'docker exec': /KUBE-SVC-/ },
  // A machine without the program gets an error that names it.
  '6.7 Check your work': { 'docker exec': /conntrack/ },
  '6.8 Check your work': { 'kubectl exec client': /10\.96\./ },
  '6.10 Predict': { 'npx tsx': /\{ ingress: \[\](, egress: undefined)? \}/ },
  '6.11 Check your work': { 'kubectl exec client -- wget -T': /refused/i },
  '6.12 Check your work': { 'docker exec': /service-/ },
})
