title: Logins fail after a password change
release: 0.3.0
about: After a password was rotated, one of two clients is locked out.
domain: configuration
difficulty: medium
variants:
  password, old_password: [amber-fjord-41, cedar-comet-77, maple-orbit-19, quartz-delta-53]
---
apiVersion: v1
kind: Secret
metadata: {name: store}
stringData:
  password: {{old_password}}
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
              valueFrom: {secretKeyRef: {name: store, key: password}}
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec:
  selector: {app: store}
  ports: [{port: 6379}]
