title: Stuck at Init:0/1
release: 0.3.0
about: A Pod never gets past its initialization.
domain: design
difficulty: easy
variants:
  store, typo: [[sessions, session], [redis-main, redis-mian], [kv-store, kvstore]]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{store}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{store}}}}
  template:
    metadata: {labels: {app: {{store}}}}
    spec:
      containers:
        - name: redis
          image: redis:7.4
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
      initContainers:
        - name: wait
          image: redis:7.4
          command: [sh, -c, "until redis-cli -h $STORE_HOST ping; do sleep 15; done"]
          env: [{name: STORE_HOST, value: {{typo}}}]
      containers:
        - name: server
          image: nginx:1.27
          readinessProbe: {tcpSocket: {port: 80}}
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
      initContainers:
        - name: wait
          image: redis:7.4
          command: [sh, -c, "until redis-cli -h $STORE_HOST ping; do sleep 15; done"]
          env: [{name: STORE_HOST, value: {{store}}}]
      containers:
        - name: server
          image: nginx:1.27
          readinessProbe: {tcpSocket: {port: 80}}
---
apiVersion: v1
kind: Service
metadata: {name: {{store}}}
spec:
  selector: {app: {{store}}}
  ports: [{port: 6379}]
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
