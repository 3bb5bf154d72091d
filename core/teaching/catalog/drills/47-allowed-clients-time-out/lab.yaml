title: Allowed clients time out
release: 0.3.0
about: A protected backend does not answer the clients that may use it.
domain: networking
difficulty: hard
variants:
  watch: [monitoring, observability, uptime]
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
metadata: {name: {{app3}}}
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
metadata: {name: prober, namespace: {{watch}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: prober}}
  template:
    metadata: {labels: {app: prober}}
    spec:
      terminationGracePeriodSeconds: 2
      containers:
        - name: client
          image: busybox:1.36
          command: [sh, -c, "sleep 10; while true; do wget -qO- -T 3 $BACKEND_URL; sleep 45; done"]
          env: [{name: BACKEND_URL, value: "http://{{app2}}.{{namespace}}"}]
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
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir -p /www; echo {{app2}} is up > /www/index.html; exec httpd -f -p $PORT -h /www"]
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
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: default-deny}
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: {{app2}}-clients}
spec:
  podSelector: {matchLabels: {app: {{app2}}}}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: {{watch}}}}
          podSelector: {matchLabels: {app: {{app}}}}
      ports: [{port: {{port}}}]
