title: A scheduled task has stopped
release: 0.3.0
about: A CronJob no longer starts its runs, and nothing has failed.
domain: design
difficulty: hard
variants:
  suffix: [old, v1, staging]
---
apiVersion: v1
kind: ConfigMap
metadata: {name: sync}
data:
  SOURCE: http://{{app2}}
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
      containers:
        - name: server
          image: nginx:1.27
---
apiVersion: v1
kind: Service
metadata: {name: {{app2}}}
spec:
  selector: {app: {{app2}}}
  ports: [{port: 80}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: {{app}}}
spec:
  schedule: "*/2 * * * *"
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          containers:
            - name: sync
              image: busybox:1.36
              command: [sh, -c, "until wget -qO /dev/null -T 5 $SOURCE; do sleep 60; done; echo Synchronized"]
              envFrom: [{configMapRef: {name: sync}}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: {{app3}}}
spec:
  schedule: "30 3 * * 0"
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 1
          containers:
            - name: sync
              image: busybox:1.36
              command: [sh, -c, "until wget -qO /dev/null -T 5 $SOURCE; do sleep 60; done; echo Synchronized"]
              envFrom: [{configMapRef: {name: sync}}]
