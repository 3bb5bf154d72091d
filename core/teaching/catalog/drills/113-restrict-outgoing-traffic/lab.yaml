title: Restrict outgoing traffic
release: 0.3.0
about: Isolate a namespace, but keep DNS and one backend reachable.
kind: task
domain: networking
difficulty: hard
minutes: 10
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: main
          image: busybox:1.36
          command: [sleep, infinity]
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir /www; echo {{app2}} is up > /www/index.html; httpd -p {{port2}} -h /www; exec httpd -f -p {{port}} -h /www"]
          ports: [{name: http, containerPort: {{port}}}, {name: admin, containerPort: {{port2}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{name: http, port: {{port}}}, {name: admin, port: {{port2}}}]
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir /www; echo {{app2}} is up > /www/index.html; httpd -p {{port2}} -h /www; exec httpd -f -p {{port}} -h /www"]
          ports: [{name: http, containerPort: {{port}}}, {name: admin, containerPort: {{port2}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}, namespace: {{namespace2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{name: http, port: {{port}}}, {name: admin, port: {{port2}}}]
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: server
          image: busybox:1.36
          command: [sh, -c, "mkdir /www; echo {{app3}} is up > /www/index.html; httpd -p {{port2}} -h /www; exec httpd -f -p {{port}} -h /www"]
          ports: [{name: http, containerPort: {{port}}}, {name: admin, containerPort: {{port2}}}]
---
apiVersion: v1
kind: Service
metadata: {name: {{app3}}, namespace: {{namespace2}}}
spec:
  selector: {app: {{app3}}}
  ports: [{name: http, port: {{port}}}, {name: admin, port: {{port2}}}]
