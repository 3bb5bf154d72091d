apiVersion: batch/v1
kind: Job
metadata:
  name: migrate
  annotations: {helm.sh/hook: pre-install}
spec:
  template:
    spec:
      restartPolicy: Never
      containers: [{name: migrate, image: "busybox:1.37", command: [echo, migrated]}]
---
apiVersion: example.com/v1
kind: Gadget
metadata:
  name: farewell
  annotations: {helm.sh/hook: post-delete}
