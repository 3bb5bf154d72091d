# A proxy, an API and a database, with every kind of object that a Pod can depend on.
apiVersion: v1
kind: ServiceAccount
metadata: {name: notes}
---
apiVersion: v1
kind: Secret
metadata: {name: credentials}
stringData: {password: correct-horse}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: proxy}
data:
  default.conf: |
    server {
      listen 80;
      location = /healthz { return 200 "ok\n"; }
      location / { proxy_pass http://api; }
    }
---
apiVersion: v1
kind: Service
metadata: {name: web, annotations: {cluster-viz.dev/users: "20 /"}}
spec: {selector: {app: web}, ports: [{port: 80, targetPort: http}]}
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 80, targetPort: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: db}
spec: {selector: {app: db}, ports: [{port: 6379, targetPort: 6379}]}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: api}
spec:
  podSelector: {matchLabels: {app: api}}
  ingress: [{from: [{podSelector: {matchLabels: {role: proxy}}}], ports: [{port: 80}]}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web, role: proxy}}
    spec:
      containers:
        - name: nginx
          image: nginx:1.27
          ports: [{name: http, containerPort: 80}]
          readinessProbe: {httpGet: {path: /healthz, port: 80}, periodSeconds: 5}
          volumeMounts: [{name: config, mountPath: /etc/nginx/conf.d}]
      volumes: [{name: config, configMap: {name: proxy}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: api}
spec:
  replicas: 2
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      serviceAccountName: notes
      nodeSelector: {kubernetes.io/os: linux}
      containers:
        - name: server
          image: nginx:1.27
          env: [{name: PASSWORD, valueFrom: {secretKeyRef: {name: credentials, key: password}}}]
          resources: {requests: {cpu: 100m}, limits: {memory: 128Mi}}
          livenessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 5}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  replicas: 1
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec:
      containers:
        - name: redis
          image: redis:7
          args: [redis-server, --port, "6379"]
          envFrom: [{secretRef: {name: credentials}}]
