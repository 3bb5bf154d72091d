title: Data vanishes with each new Pod
release: 0.3.0
about: A database has a persistent volume, and still starts empty.
domain: storage
difficulty: medium
variants:
  path: [/var/lib/redis, /mnt/data, /redis/data]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: {{each}}-data}
spec:
  accessModes: [ReadWriteOnce]
  resources: {requests: {storage: 1Gi}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{app}}-data}}]
      containers:
        - name: redis
          image: redis:7.4
          args: [--appendonly, "yes"]
          readinessProbe: {tcpSocket: {port: 6379}}
          volumeMounts: [{name: data, mountPath: {{path}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{app2}}-data}}]
      containers:
        - name: redis
          image: redis:7.4
          args: [--appendonly, "yes"]
          readinessProbe: {tcpSocket: {port: 6379}}
          volumeMounts: [{name: data, mountPath: /data}]
