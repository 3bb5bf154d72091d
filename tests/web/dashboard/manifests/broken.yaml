# One object for each way to fail.
apiVersion: v1
kind: Namespace
metadata: {name: broken}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: lost, namespace: broken}
spec:
  defaultBackend: {service: {name: nowhere, port: {number: 80}}}
---
apiVersion: v1
kind: Service
metadata: {name: typo, namespace: broken}
spec: {selector: {app: wbe}, ports: [{port: 80}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: crash, namespace: broken}
spec:
  replicas: 2
  selector: {matchLabels: {app: crash}}
  template:
    metadata: {labels: {app: crash}}
    spec:
      containers: [{name: app, image: busybox, command: ["false"]}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: broken}
spec:
  backoffLimit: 0
  template:
    spec:
      restartPolicy: Never
      containers: [{name: app, image: busybox, command: ["false"]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: fast, namespace: broken}
spec: {storageClassName: none, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
