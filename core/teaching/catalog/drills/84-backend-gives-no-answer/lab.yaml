title: A backend gives no answer
release: 0.3.0
about: Both Pods are running, but one cannot call the other.
domain: networking
difficulty: medium
workers: 1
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
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{app}} is up > /www/index.html; exec httpd -f -p $LISTEN -h /www"]
          env: [{name: LISTEN, value: "0.0.0.0:{{port}}"}]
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
      terminationGracePeriodSeconds: 2
      containers:
        - name: client
          image: busybox:1.36
          command: [sleep, infinity]
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  selector: {app: {{app}}}
  ports: [{port: 80, targetPort: {{port}}}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{app}}}
spec:
  podSelector: {matchLabels: {app: {{app}}}}
  ingress:
    - from: [{podSelector: {matchLabels: {app: {{app2}}}}}]
      ports: [{port: {{port}}}]
