- object:
    apiVersion: apiextensions.k8s.io/v1
    kind: CustomResourceDefinition
    metadata: {name: foos.example.org}
    spec:
      group: example.org
      scope: Namespaced
      names: {plural: foos, singular: foo, kind: Foo, listKind: FooList, shortNames: [fo], categories: [all]}
      conversion: {strategy: None}
      preserveUnknownFields: false
      versions:
      - name: v1
        served: true
        storage: true
        additionalPrinterColumns: [{name: Size, type: integer, jsonPath: .spec.size, priority: 1, format: int32, description: d}]
        selectableFields: [{jsonPath: .spec.color}]
        subresources: {status: {}, scale: {specReplicasPath: .spec.replicas, statusReplicasPath: .status.replicas, labelSelectorPath: .status.selector}}
        schema:
          openAPIV3Schema:
            type: object
            properties:
              spec:
                type: object
                required: [size]
                x-kubernetes-validations: [{rule: "self.size > 0", message: m, reason: FieldValueInvalid, fieldPath: .size}]
                properties:
                  size: {type: integer, format: int32, minimum: 1, maximum: 10, default: 2}
                  color: {type: string, enum: [red, green], maxLength: 10, minLength: 1, pattern: "^[a-z]+$"}
                  replicas: {type: integer}
                  ports: {type: array, maxItems: 3, x-kubernetes-list-type: map, x-kubernetes-list-map-keys: [name], items: {type: object, required: [name], properties: {name: {type: string}}}}
                  free: {type: object, x-kubernetes-preserve-unknown-fields: true}
                  either: {x-kubernetes-int-or-string: true}
                  map: {type: object, additionalProperties: {type: string}}
              status: {type: object, properties: {replicas: {type: integer}, selector: {type: string}}}
- object: {apiVersion: apiregistration.k8s.io/v1, kind: APIService, metadata: {name: v1.example.org}, spec: {group: example.org, version: v1, groupPriorityMinimum: 1000, versionPriority: 1, insecureSkipTLSVerify: true, service: {namespace: default, name: s, port: 443}}}
- object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingWebhookConfiguration
    metadata: {name: x}
    webhooks:
    - name: a.example.org
      clientConfig: {url: "https://example.org/hook"}
      sideEffects: None
      admissionReviewVersions: [v1]
      failurePolicy: Ignore
      matchPolicy: Exact
      timeoutSeconds: 5
      namespaceSelector: {matchLabels: {a: b}}
      objectSelector: {matchLabels: {a: b}}
      matchConditions: [{name: c, expression: "true"}]
      rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods], scope: Namespaced}]
- object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: MutatingWebhookConfiguration
    metadata: {name: x}
    webhooks:
    - name: a.example.org
      clientConfig: {service: {namespace: default, name: s, path: /p, port: 443}, caBundle: AAAA}
      sideEffects: NoneOnDryRun
      admissionReviewVersions: [v1]
      reinvocationPolicy: IfNeeded
      objectSelector: {matchLabels: {a: b}}
      rules: [{apiGroups: [apps], apiVersions: [v1], operations: ["*"], resources: ["deployments/*"]}]
- object:
    apiVersion: admissionregistration.k8s.io/v1
    kind: ValidatingAdmissionPolicy
    metadata: {name: x}
    spec:
      failurePolicy: Fail
      paramKind: {apiVersion: v1, kind: ConfigMap}
      matchConstraints: {matchPolicy: Equivalent, resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]}
      matchConditions: [{name: c, expression: "object.metadata.name != 'y'"}]
      variables: [{name: n, expression: "object.metadata.name"}]
      validations: [{expression: "variables.n != 'z'", message: m, reason: Forbidden, messageExpression: "'no ' + variables.n"}]
      auditAnnotations: [{key: k, valueExpression: "'v'"}]
- object: {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: x}, spec: {policyName: p, validationActions: [Deny, Audit], paramRef: {name: c, namespace: default, parameterNotFoundAction: Deny}, matchResources: {matchPolicy: Exact, namespaceSelector: {matchLabels: {a: b}}}}}
