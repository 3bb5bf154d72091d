# One replica with the Recreate strategy, short tolerations and a budget that allows no eviction.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: disruption-budget
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {app: disruption-budget}
  template:
    metadata:
      labels: {app: disruption-budget}
    spec:
      containers:
        - name: web
          image: nginx:1.27
          ports:
            - containerPort: 80
      tolerations:
        - {key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
        - {key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute, tolerationSeconds: 30}
---
apiVersion: v1
kind: Service
metadata:
  name: disruption-budget
spec:
  type: NodePort
  selector: {app: disruption-budget}
  ports:
    - port: 80
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: disruption-budget
spec:
  minAvailable: 1
  selector:
    matchLabels: {app: disruption-budget}
