title: An application crashes on its new disk
release: 0.3.0
about: An application that worked with a temporary directory fails with a persistent volume.
domain: storage
difficulty: medium
variants:
  user: [1000, 1001, 10001, 65532]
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
      terminationGracePeriodSeconds: 2
      securityContext: {runAsNonRoot: true, runAsUser: {{user}}, runAsGroup: {{user}}}
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{app}}-data}}]
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "echo {{app}} is up > /www/index.html && exec httpd -f -p {{port}} -h /www"]
          readinessProbe: {httpGet: {path: /, port: {{port}}}}
          volumeMounts: [{name: data, mountPath: /www}]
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
      securityContext: {runAsNonRoot: true, runAsUser: {{user}}, runAsGroup: {{user}}, fsGroup: {{user}}}
      volumes: [{name: data, persistentVolumeClaim: {claimName: {{app2}}-data}}]
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "echo {{app2}} is up > /www/index.html && exec httpd -f -p {{port}} -h /www"]
          readinessProbe: {httpGet: {path: /, port: {{port}}}}
          volumeMounts: [{name: data, mountPath: /www}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
