title: A reinstalled application does not start
release: 0.3.0
about: The same manifests worked before the application was uninstalled.
domain: storage
difficulty: medium
variants:
  count, count2: [1284, 3907, 5512, 7046, 9731]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: {{each}}-files}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  persistentVolumeReclaimPolicy: Retain
  storageClassName: archive
  nfs: {server: files.example.com, path: /exports/{{each}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{each}}-data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
  storageClassName: archive
  volumeName: {{each}}-files
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}}}
    spec:
      terminationGracePeriodSeconds: 2
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{each}}-data}}]
      containers:
        - name: server
          image: busybox:1.36
          command: [httpd, -f, -p, "{{port}}", -h, /www]
          readinessProbe: {tcpSocket: {port: {{port}}}}
          volumeMounts: [{name: data, mountPath: /www}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
