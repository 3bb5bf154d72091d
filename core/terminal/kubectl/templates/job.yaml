apiVersion: batch/v1
kind: Job
metadata:
  name: count
spec:
  completions: 4
  parallelism: 2
  template:
    spec:
      restartPolicy: Never
      containers:
        - name: count
          image: busybox
          command: ["sh", "-c", "sleep 3; echo counted"]
