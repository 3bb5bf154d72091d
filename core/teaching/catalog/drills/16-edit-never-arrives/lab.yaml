title: An edit never arrives
release: 0.3.0
about: A site keeps showing a text that was changed long ago.
domain: configuration
difficulty: medium
variants:
  day, old_day: [Monday, Tuesday, Thursday, Friday]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: {{each}}}
data:
  notice.txt: Closed on {{old_day}}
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
          image: nginx:1.27
          volumeMounts: [{name: notices, mountPath: /usr/share/nginx/html/notice.txt, subPath: notice.txt}]
      volumes: [{name: notices, configMap: {name: {{app}}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      containers:
        - name: server
          image: nginx:1.27
          volumeMounts: [{name: notices, mountPath: /usr/share/nginx/html}]
      volumes: [{name: notices, configMap: {name: {{app2}}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
