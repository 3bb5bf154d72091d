title: Every kubectl command takes seconds
release: 0.3.0
about: Commands and rollouts are slow, although every node and Pod is ready.
domain: troubleshooting
difficulty: medium
cluster_layout: kubeadm
workers: 1
variants:
  agent: [inventory, telemetry, cost-report]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{agent}}, namespace: {{namespace2}}}
---
apiVersion: v1
kind: Secret
metadata:
  name: {{agent}}
  namespace: {{namespace2}}
  annotations: {kubernetes.io/service-account.name: {{agent}}}
type: kubernetes.io/service-account-token
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: {{agent}}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
subjects: [{kind: ServiceAccount, name: {{agent}}, namespace: {{namespace2}}}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: {{agent}}, namespace: {{namespace2}}}
spec:
  replicas: 1
  selector: {matchLabels: {app: {{agent}}}}
  template:
    metadata: {labels: {app: {{agent}}}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: agent
          image: williamyeh/hey
          args: [-z, 720h, -c, $(WORKERS), -q, $(QPS_PER_WORKER), -H, "Authorization: Bearer $(TOKEN)", $(URL)]
          env:
            - {name: WORKERS, value: "2"}
            - {name: QPS_PER_WORKER, value: "1"}
            - {name: URL, value: "https://$(KUBERNETES_SERVICE_HOST)/api/v1/pods"}
            - {name: TOKEN, valueFrom: {secretKeyRef: {name: {{agent}}, key: token}}}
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
      containers:
        - name: server
          image: nginx:1.27
