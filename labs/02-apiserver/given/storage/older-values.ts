/**
 * Reads values that older versions of the kit have written. Up to version 2.1, the metadata of each template had
 * `creationTimestamp: null`, as in Kubernetes before 1.34.
 *
 * Guarantee: such an object is read as this version would have written it. So the next write does not seem to change
 * its template, which would raise its generation, or be refused where the template is immutable.
 */

/** Only built-in kinds with templates. In custom resources and in the data of a ControllerRevision, a null is content. */
const KEY_OF_WORKLOAD =
  /^\/registry\/(controllers|cronjobs|daemonsets|deployments|jobs|podtemplates|replicasets|statefulsets)\//

/** It never matches inside a string, where each quotation mark has a backslash before it. */
const NULL_TIME = /,"creationTimestamp":null|(?<=\{)"creationTimestamp":null,?/g

export function inCurrentFormat(key: string, json: string): string {
  return KEY_OF_WORKLOAD.test(key) ? json.replace(NULL_TIME, '') : json
}
