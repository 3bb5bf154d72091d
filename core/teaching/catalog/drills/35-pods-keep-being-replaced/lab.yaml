title: Pods keep being replaced
release: 0.3.0
about: An application gets a new Pod about every minute, and the old ones pile up.
domain: troubleshooting
difficulty: medium
variants:
  limit: [90, 100, 110]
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
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              mkdir -p /www /cache
              echo {{app}} is up > /www/index.html
              httpd -p {{port}} -h /www
              for part in $(seq $CACHE_PARTS); do
                dd if=/dev/zero of=/cache/part-$part bs=1M count=40 2>/dev/null
                echo "cached part $part of $CACHE_PARTS (40 MiB)"
                sleep 20
              done
              exec sleep infinity
          env: [{name: CACHE_PARTS, value: "5"}]
          readinessProbe: {httpGet: {path: /, port: {{port}}}}
          resources: {limits: {ephemeral-storage: {{limit}}Mi}}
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
          image: busybox:1.36
          command:
            - sh
            - -c
            - |
              mkdir -p /www /cache
              echo {{app2}} is up > /www/index.html
              httpd -p {{port}} -h /www
              for part in $(seq $CACHE_PARTS); do
                dd if=/dev/zero of=/cache/part-$part bs=1M count=40 2>/dev/null
                echo "cached part $part of $CACHE_PARTS (40 MiB)"
                sleep 20
              done
              exec sleep infinity
          env: [{name: CACHE_PARTS, value: "2"}]
          readinessProbe: {httpGet: {path: /, port: {{port}}}}
          resources: {limits: {ephemeral-storage: {{limit}}Mi}}
---
apiVersion: v1
kind: Service
metadata: {name: {{each}}}
spec:
  selector: {app: {{each}}}
  ports: [{port: 80, targetPort: {{port}}}]
