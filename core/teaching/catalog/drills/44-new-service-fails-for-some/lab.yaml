title: A new Service fails for some clients
release: 0.3.0
about: Identical clients all reach an old Service, but only some reach a new one.
domain: troubleshooting
difficulty: hard
cluster_layout: kubeadm
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: {{app3}}}
spec:
  selector: {matchLabels: {app: {{app3}}}}
  template:
    metadata: {labels: {app: {{app3}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "sleep 10; while true; do wget -qO- -T 3 $BACKEND_URL; sleep 45; done"]
          env: [{name: BACKEND_URL, value: "http://{{app}}"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{each}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{each}}}}
  template:
    metadata: {labels: {app: {{each}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{each}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
          env: [{name: PORT, value: "{{port}}"}]
          ports: [{name: http, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /, port: http}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: {{port}}}]
