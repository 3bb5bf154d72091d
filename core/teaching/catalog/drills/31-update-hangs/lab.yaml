title: An update hangs
release: 0.3.0
about: The old Pod keeps running, and the new one never starts.
domain: storage
difficulty: medium
variants:
  release: ["2.4", "3.1", "5.2"]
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
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      terminationGracePeriodSeconds: 2
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{app}}-data}}]
      containers:
        - name: server
          image: busybox:1.36
          command: [httpd, -f, -p, "{{port}}", -h, /www]
          readinessProbe: {tcpSocket: {port: {{port}}}}
          volumeMounts: [{name: data, mountPath: /www}]
          resources: {requests: {cpu: "1", memory: 1Gi}}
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
      terminationGracePeriodSeconds: 2
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{app2}}-data}}]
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
