# A small installation of metrics-server.
{apiVersion: v1, kind: ServiceAccount, metadata: {name: metrics}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: metrics}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, namespace: default, name: metrics}]
---
{apiVersion: v1, kind: Service, metadata: {name: metrics}, spec: {selector: {app: metrics}, ports: [{port: 443, targetPort: 4443}]}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: metrics}
spec:
  selector: {matchLabels: {app: metrics}}
  template:
    metadata: {labels: {app: metrics}}
    spec:
      serviceAccountName: metrics
      containers:
        - name: server
          image: registry.k8s.io/metrics-server/metrics-server:v0.7.2
          args: [--secure-port=4443]
          readinessProbe: {httpGet: {port: 4443, path: /readyz, scheme: HTTPS}}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1beta1.metrics.k8s.io}
spec:
  group: metrics.k8s.io
  version: v1beta1
  service: {namespace: default, name: metrics}
  insecureSkipTLSVerify: true
  groupPriorityMinimum: 50
  versionPriority: 50
