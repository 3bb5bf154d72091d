title: An application never finishes starting
release: 0.3.0
about: An application restarts before it has served a single request.
domain: observability
difficulty: medium
variants:
  parts: [5, 6]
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
        - name: server
          image: nginx:1.27
          command:
            - sh
            - -c
            - |
              for part in $(seq {{parts}}); do sleep 10; echo "Indexed part $part of {{parts}}"; done
              exec nginx -g 'daemon off;'
          readinessProbe: {tcpSocket: {port: 80}}
          livenessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 5}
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
          image: nginx:1.27
          command:
            - sh
            - -c
            - |
              for part in $(seq 1); do sleep 10; echo "Indexed part $part of 1"; done
              exec nginx -g 'daemon off;'
          readinessProbe: {tcpSocket: {port: 80}}
          livenessProbe: {httpGet: {path: /, port: 80}, initialDelaySeconds: 5}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80}]
