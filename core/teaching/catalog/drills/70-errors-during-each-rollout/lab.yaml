title: A few requests fail in every rollout
release: 0.3.0
about: An application is healthy, except for a moment during each update.
domain: deployment
difficulty: hard
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{app}}}
spec:
  replicas: 1
  strategy: {rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {app: {{app}}}}
  template:
    metadata: {labels: {app: {{app}}}}
    spec:
      containers:
        - name: server
          image: nginx:1.27
          command: [sh, -c, "echo {{app}} is up > /usr/share/nginx/html/index.html; exec nginx -g 'daemon off;'"]
          readinessProbe: {httpGet: {path: /, port: 80}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: proxy}
spec:
  replicas: 1
  selector: {matchLabels: {app: proxy}}
  template:
    metadata: {labels: {app: proxy}}
    spec:
      containers:
        - name: proxy
          image: nginx:1.27
          command:
            - sh
            - -c
            - |
              nginx -g 'daemon off;' &
              while sleep 10; do
                found=$(getent hosts {{app}} | head -n 1 | cut -d ' ' -f 1)
                if [ -n "$found" ] && [ "$found" != "$backend" ]; then
                  backend=$found
                  echo "server { listen 80; location / { proxy_pass http://$backend; proxy_connect_timeout 1s; } }" > /etc/nginx/conf.d/default.conf
                  nginx -s reload
                  echo "backend is now $backend"
                fi
              done
---
apiVersion: v1
kind: Service
metadata: {name: {{app}}}
spec:
  clusterIP: None
  selector: {app: {{app}}}
  ports: [{port: 80}]
---
apiVersion: v1
kind: Service
metadata: {name: proxy}
spec:
  type: NodePort
  selector: {app: proxy}
  ports: [{port: 80, nodePort: 30080}]
