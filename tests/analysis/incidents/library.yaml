# An application in two namespaces. One Pod needs a database for its probe, and one needs the API server.
apiVersion: v1
kind: Namespace
metadata:
  name: library
  labels: {team: books}
---
apiVersion: v1
kind: Namespace
metadata: {name: backend}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: watcher, namespace: library}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader, namespace: library}
rules:
- apiGroups: ['']
  resources: [pods]
  verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader, namespace: library}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects:
- {kind: ServiceAccount, name: watcher, namespace: library}
---
apiVersion: v1
kind: Secret
metadata: {name: cache, namespace: backend}
stringData: {password: first-word}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: portal, namespace: library}
data: {default.conf: "server {\n  listen 80;\n  location = /ready { return 200 \"ok\"; }\n  location / { proxy_pass http://books.backend:8000;\
    \ }\n}\n"}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: pages, namespace: backend}
data: {index.html: books}
---
apiVersion: v1
kind: Service
metadata:
  name: portal
  namespace: library
  annotations: {cluster-viz.dev/users: 10 /}
spec:
  selector: {app: portal}
  ports:
  - {port: 80}
---
apiVersion: v1
kind: Service
metadata: {name: books, namespace: backend}
spec:
  selector: {app: books}
  ports:
  - {port: 8000, targetPort: web}
---
apiVersion: v1
kind: Service
metadata: {name: cache, namespace: backend}
spec:
  selector: {app: cache}
  ports:
  - {port: 6379}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: deny, namespace: backend}
spec:
  podSelector:
    matchLabels: {app: books}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: allow, namespace: backend}
spec:
  podSelector:
    matchLabels: {app: books}
  ingress:
  - from:
    - namespaceSelector:
        matchLabels: {team: books}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: portal, namespace: library}
spec:
  replicas: 2
  selector:
    matchLabels: {app: portal}
  template:
    metadata:
      labels: {app: portal}
    spec:
      containers:
      - name: c
        image: nginx:1.27
        resources:
          limits: {cpu: 100m}
        readinessProbe:
          httpGet: {path: /ready, port: 80}
        volumeMounts:
        - {name: v, mountPath: /etc/nginx/conf.d}
      volumes:
      - name: v
        configMap: {name: portal}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: books, namespace: backend}
spec:
  replicas: 2
  selector:
    matchLabels: {app: books}
  template:
    metadata:
      labels: {app: books}
    spec:
      containers:
      - name: c
        image: nginx:1.27
        ports:
        - {name: web, containerPort: 80}
        volumeMounts:
        - {name: v, mountPath: /usr/share/nginx/html}
      volumes:
      - name: v
        configMap: {name: pages}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: cache, namespace: backend}
spec:
  selector:
    matchLabels: {app: cache}
  template:
    metadata:
      labels: {app: cache}
    spec:
      containers:
      - name: c
        image: redis:7
        args: [redis-server, --requirepass, $(PW)]
        env:
        - name: PW
          valueFrom:
            secretKeyRef: {name: cache, key: password}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: indexer, namespace: backend}
spec:
  selector:
    matchLabels: {app: indexer}
  template:
    metadata:
      labels: {app: indexer}
    spec:
      containers:
      - name: c
        image: redis:7
        command: [sleep, '99999']
        readinessProbe:
          exec:
            command: [sh, -c, redis-cli -h cache -a $PW ping | grep PONG]
        env:
        - name: PW
          valueFrom:
            secretKeyRef: {name: cache, key: password}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: watcher, namespace: library}
spec:
  selector:
    matchLabels: {app: watcher}
  template:
    metadata:
      labels: {app: watcher}
    spec:
      serviceAccountName: watcher
      containers:
      - name: c
        image: curlimages/curl
        command: [sh, -c, 'S=/var/run/secrets/kubernetes.io/serviceaccount; while curl -fsS -o /dev/null --cacert $S/ca.crt
            -H "Authorization: Bearer $(cat $S/token)" https://kubernetes.default.svc/api/v1/namespaces/library/pods; do sleep
            10; done; exit 1']
