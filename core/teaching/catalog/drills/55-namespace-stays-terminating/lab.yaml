title: A namespace stays Terminating
release: 0.3.0
about: A deleted namespace never disappears.
domain: architecture
difficulty: medium
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: backups.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: backups, kind: Backup}
  versions:
    - name: v1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec: {type: object, properties: {schedule: {type: string}}}
---
apiVersion: example.com/v1
kind: Backup
metadata: {name: {{app}}, finalizers: [example.com/delete-snapshots]}
spec: {schedule: "0 3 * * *"}
---
apiVersion: example.com/v1
kind: Backup
metadata: {name: {{app2}}, namespace: {{namespace2}}}
spec: {schedule: "0 4 * * *"}
