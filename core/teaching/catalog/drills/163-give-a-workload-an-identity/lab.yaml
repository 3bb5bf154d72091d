title: Give a workload its own identity
release: 0.3.0
about: Let one application call the API with a ServiceAccount, and remove the token from another.
kind: task
domain: configuration
difficulty: medium
minutes: 7
workers: 1
variants:
  narrow, wide: [observer, inspector, auditor]
  resource: [configmaps, services, pods]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{narrow}}}
rules: [{apiGroups: [""], resources: [{{resource}}], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{wide}}}
rules: [{apiGroups: [""], resources: [{{resource}}, secrets], verbs: [get, list]}]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{each}}
spec:
  replicas: 1
  selector:
    matchLabels: {app: {{each}}}
  template:
    metadata:
      labels: {app: {{each}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: app
          image: curlimages/curl:8.11.1
          command: [sleep, infinity]
