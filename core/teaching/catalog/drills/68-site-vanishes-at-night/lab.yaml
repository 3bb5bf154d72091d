title: A site vanishes every night
release: 0.3.0
about: The Pods of a site disappear when another team starts its work.
domain: workloads
difficulty: hard
workers: 1
variants:
  batch: [reports, analytics, indexer]
  class: [low-priority, batch, background]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: {{class}}}
value: 1000
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 2
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{app}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
          env: [{name: PORT, value: "{{port}}"}]
          ports: [{name: http, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /, port: http}}
          resources: {requests: {cpu: 1100m}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{batch}}}
spec:
  replicas: 0
  selector: {matchLabels: {app: {{batch}}}}
  template:
    metadata: {labels: {app: {{batch}}}}
    spec:
      terminationGracePeriodSeconds: 2
      priorityClassName: {{class}}
      containers:
        - name: worker
          image: busybox:1.36
          command: [sleep, infinity]
          resources: {requests: {cpu: 1500m}}
