title: A database exits at once
release: 0.3.0
about: A new database stops within a second of every start.
domain: configuration
difficulty: easy
variants:
  variable: [POSTGRES_PASSWD, POSTGRESQL_PASSWORD, POSTGRES_PASS, DB_PASSWORD]
  password, password2: [amber-fjord-41, cedar-comet-77, maple-orbit-19, quartz-delta-53]
---
apiVersion: v1
kind: Secret
metadata: {name: {{app}}-db}
stringData:
  POSTGRES_USER: {{app}}
  {{variable}}: {{password}}
---
apiVersion: v1
kind: Secret
metadata: {name: {{app2}}-db}
stringData:
  POSTGRES_USER: {{app2}}
  POSTGRES_PASSWORD: {{password2}}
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
      containers:
        - name: postgres
          image: postgres:17
          envFrom: [{secretRef: {name: {{each}}-db}}]
          readinessProbe: {tcpSocket: {port: 5432}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 5432}]
