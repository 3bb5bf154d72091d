title: Stuck in ContainerCreating
release: 0.3.0
about: A Pod has a node, but its container is never created.
domain: configuration
difficulty: easy
variants:
  suffix: [v2, new, rotated]
  password: [amber-fjord-41, cedar-comet-77, maple-orbit-19]
---
apiVersion: v1
kind: Secret
metadata: {name: {{each}}-users}
stringData:
  htpasswd: "staff:{PLAIN}{{password}}"
---
apiVersion: v1
kind: ConfigMap
metadata: {name: site}
data:
  default.conf: |
    server {
        listen 80;
        root /usr/share/nginx/html;
        auth_basic "Staff only";
        auth_basic_user_file /etc/users/htpasswd;
    }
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
        - name: server
          image: nginx:1.27
          readinessProbe: {tcpSocket: {port: 80}}
          volumeMounts:
            - {name: site, mountPath: /etc/nginx/conf.d}
            - {name: users, mountPath: /etc/users}
      volumes:
        - {name: site, configMap: {name: site}}
        - {name: users, secret: {secretName: {{each}}-users}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
