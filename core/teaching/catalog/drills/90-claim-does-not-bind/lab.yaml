title: A claim does not bind
release: 0.3.0
about: A volume was prepared for an application, which still waits for it.
domain: storage
difficulty: medium
workers: 1
single_repair: true
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: {{app}}-files}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteMany]
  persistentVolumeReclaimPolicy: Retain
  nfs: {server: files.example.com, path: /exports/{{app}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{app}}}
spec:
  accessModes: [ReadWriteMany]
  resources: {requests: {storage: 1Gi}}
  storageClassName: shared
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
      terminationGracePeriodSeconds: 2
      volumes: [{name: files, persistentVolumeClaim: {claimName: {{app}}}}]
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{app}} is up > /www/index.html; exec httpd -f -p {{port}} -h /www"]
          volumeMounts: [{name: files, mountPath: /www}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
