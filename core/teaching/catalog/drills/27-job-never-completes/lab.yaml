title: A Job never completes
release: 0.3.0
about: An export has done its work, but its Job keeps running.
domain: design
difficulty: medium
variants:
  rows: [412, 1280, 3077]
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{app}}}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 2
      volumes: [{name: logs, emptyDir: {}}]
      containers:
        - name: export
          image: busybox:1.36
          command: [sh, -c, "sleep 5; echo Exported {{rows}} rows >> /logs/export.log; sleep 5"]
          volumeMounts: [{name: logs, mountPath: /logs}]
        - name: shipper
          image: alpine:3.21
          command: [sh, -c, "touch /logs/export.log; exec tail -f /logs/export.log"]
          volumeMounts: [{name: logs, mountPath: /logs}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: {{app2}}}
spec:
  template:
    spec:
      restartPolicy: Never
      terminationGracePeriodSeconds: 2
      containers:
        - name: export
          image: busybox:1.36
          command: [sh, -c, "sleep 5; echo Exported 80 rows"]
