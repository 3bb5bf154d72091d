apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
data:
  GREETING: hello
---
apiVersion: v1
kind: Pod
metadata:
  name: reader
spec:
  containers:
    - name: reader
      image: busybox
      command: ["sh", "-c", "echo $GREETING; sleep 3600"]
      envFrom:
        - configMapRef:
            name: settings
