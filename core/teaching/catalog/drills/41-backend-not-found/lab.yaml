title: A client cannot find its backend
release: 0.3.0
about: Two clients have the same settings, but only one of them works.
domain: networking
difficulty: easy
cluster_layout: kubeadm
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
      containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "sleep 10; while true; do wget -qO- -T 3 $BACKEND_URL; sleep 45; done"]
          env: [{name: BACKEND_URL, value: "http://{{app2}}"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app3}}, namespace: {{namespace2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app3}}}}
  template:
    metadata: {labels: {app: {{app3}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "sleep 10; while true; do wget -qO- -T 3 $BACKEND_URL; sleep 45; done"]
          env: [{name: BACKEND_URL, value: "http://{{app2}}"}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app2}}, namespace: {{namespace2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{app2}}}}
  template:
    metadata: {labels: {app: {{app2}}}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{app2}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
          env: [{name: PORT, value: "{{port}}"}]
          ports: [{name: http, containerPort: {{port}}}]
          readinessProbe: {httpGet: {path: /, port: http}}
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}, namespace: {{namespace2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80, targetPort: {{port}}}]
