title: A correct password is refused
release: 0.3.0
about: A client cannot log in, although its password looks right.
domain: configuration
difficulty: hard
variants:
  password, encoded: [[amber-fjord-41, YW1iZXItZmpvcmQtNDEK], [cedar-comet-77, Y2VkYXItY29tZXQtNzcK], [maple-orbit-19, bWFwbGUtb3JiaXQtMTkK]]
---
apiVersion: v1
kind: Secret
metadata: {name: store}
stringData:
  password: {{password}}
---
apiVersion: v1
kind: Secret
metadata: {name: {{app}}-login}
data:
  password: {{encoded}}
---
apiVersion: v1
kind: Secret
metadata: {name: {{app2}}-login}
stringData:
  password: {{password}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: store}
spec:
  replicas: 1
  selector: {matchLabels: {app: store}}
  template:
    metadata: {labels: {app: store}}
    spec:
      containers:
        - name: redis
          image: redis:7.4
          args: [--requirepass, $(PASSWORD)]
          env:
            - name: PASSWORD
              valueFrom: {secretKeyRef: {name: store, key: password}}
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
      terminationGracePeriodSeconds: 1
      containers:
        - name: worker
          image: redis:7.4
          command: [sh, -c, "while true; do redis-cli -h store ping 2>&1; sleep 30; done"]
          env:
            - name: REDISCLI_AUTH
              valueFrom: {secretKeyRef: {name: {{each}}-login, key: password}}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec:
  selector: {app: store}
  ports: [{port: 6379}]
