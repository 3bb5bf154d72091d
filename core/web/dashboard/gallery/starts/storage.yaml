title: A volume outlives its Pod
about: A StatefulSet writes a diary to a persistent volume. Power off its node, and follow the data to the next Pod.
members: 3
workers: 3
profile: classroom
tries:
  - do: Click the volume in the diagram, and kill the node that it is attached to. Then set the speed to 60×.
    see: After six minutes, the Pod is Terminating. The StatefulSet does not replace it until its kubelet confirms that it has stopped.
  - do: Force-delete the Pod.
    see: A new Pod is created on another node and waits. The volume stays attached for six more minutes, because the old node might still write to it.
    command: kubectl delete pod diary-0 --force --grace-period=0
  - do: Read the diary.
    see: The new Pod runs on another node and reads what the old one wrote.
    command: kubectl logs diary-0
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: diary, labels: {app: diary}}
spec:
  serviceName: diary
  selector: {matchLabels: {app: diary}}
  template:
    metadata: {labels: {app: diary}}
    spec:
      containers:
        - name: writer
          image: busybox
          command: [sh, -c, 'echo "dear diary, I am on $NODE" >> /data/pages; cat /data/pages; sleep infinity']
          env: [{name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}]
          volumeMounts: [{name: data, mountPath: /data}]
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
