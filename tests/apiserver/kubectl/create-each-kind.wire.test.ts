/**
 * All kinds of objects that `kubectl create` has a command for.
 *
 * @module-tag slow
 */
import { expect, it } from 'vitest'
import { describeKubectl } from '../testing/describe-kubectl.ts'

describeKubectl('create, for each kind', ({ output }) => {
  it('creates each kind that has its own command, which sends protobuf', async () => {
    const created: Readonly<Record<string, string>> = {
      'namespace n1': 'namespace/n1',
      'configmap cm1 --from-literal=a=b --from-literal=c=d': 'configmap/cm1',
      'secret generic s1 --from-literal=p=q': 'secret/s1',
      'secret docker-registry s2 --docker-username=u --docker-password=p': 'secret/s2',
      'serviceaccount sa1': 'serviceaccount/sa1',
      'service clusterip c1 --tcp=80:8080': 'service/c1',
      'service nodeport c2 --tcp=80:8080 --node-port=30123': 'service/c2',
      'service loadbalancer c3 --tcp=80': 'service/c3',
      'service externalname c4 --external-name=example.com': 'service/c4',
      'deployment d1 --image=i:1 --replicas=2 --port=80 -- cmd arg': 'deployment.apps/d1',
      'job j1 --image=i:1 -- a b': 'job.batch/j1',
      'cronjob cj1 --image=i:1 "--schedule=*/5 * * * *" -- a': 'cronjob.batch/cj1',
      'job jfc --from=cronjob/cj1': 'job.batch/jfc',
      'role r1 --verb=get,list --resource=pods,pods/log': 'role.rbac.authorization.k8s.io/r1',
      'clusterrole cr1 --verb=* --resource=deployments.apps': 'clusterrole.rbac.authorization.k8s.io/cr1',
      'clusterrole cr2 --verb=get --non-resource-url=/logs/*': 'clusterrole.rbac.authorization.k8s.io/cr2',
      'rolebinding rb1 --role=r1 --user=u --group=g --serviceaccount=default:sa1':
        'rolebinding.rbac.authorization.k8s.io/rb1',
      'clusterrolebinding crb1 --clusterrole=cr1 --user=u': 'clusterrolebinding.rbac.authorization.k8s.io/crb1',
      'ingress i1 "--rule=foo.com/bar*=web:80,tls=t1"': 'ingress.networking.k8s.io/i1',
      'pdb pdb1 --selector=app=web --min-available=1': 'poddisruptionbudget.policy/pdb1',
      'priorityclass pc1 --value=1000 --description=x': 'priorityclass.scheduling.k8s.io/pc1',
      'quota q1 -n n1 --hard=pods=10,cpu=4': 'resourcequota/q1',
    }
    for (const [command, name] of Object.entries(created)) {
      expect(await output(`create ${command}`)).toBe(`${name} created\n`)
    }
    expect(await output(`get cm cm1 -o 'jsonpath={.data}'`)).toBe('{"a":"b","c":"d"}')
    expect(await output('get svc c2 c3 c4 --no-headers')).toMatch(
      /^c2 +NodePort +10\.96\.\S+ +<none> +80:30123\/TCP +[\dms]+\nc3 +LoadBalancer +10\.96\.\S+ +<pending> +80:3\d{4}\/TCP +[\dms]+\nc4 +ExternalName +<none> +example\.com +<none> +[\dms]+\n$/,
    )
    expect(await output('get secret s2 --no-headers')).toMatch(/^s2 +kubernetes\.io\/dockerconfigjson +1 +[\dms]+\n$/)
    expect(
      await output(
        `get job jfc -o 'jsonpath={.metadata.ownerReferences[0].name} {.spec.template.spec.containers[0].command}'`,
      ),
    ).toBe('cj1 ["a"]')
  })
})
