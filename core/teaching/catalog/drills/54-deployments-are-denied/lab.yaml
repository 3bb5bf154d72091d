title: A team cannot deploy
release: 0.3.0
about: The API server denies a team's Deployments because of a rule that the team has never heard of.
domain: configuration
difficulty: medium
variants:
  label: [cost-center, owner, data-class]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      containers:
        - name: server
          image: hashicorp/http-echo:1.0
          args: ["-listen=:{{port}}", "-text={{app}} is up"]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: conventions, namespace: {{namespace2}}}
data: {deployments: "Every Deployment in this namespace needs the label {{label}}."}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: required-label}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [apps], apiVersions: [v1], operations: [CREATE, UPDATE], resources: [deployments]}]
  validations:
    - expression: has(object.metadata.labels) && '{{label}}' in object.metadata.labels
      message: the label {{label}} is required
