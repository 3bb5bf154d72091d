title: A dashboard gets status 403
release: 0.3.0
about: An application may no longer list the Deployments of its namespace.
domain: architecture
difficulty: medium
workers: 1
single_repair: true
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{app}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{app}}}
rules: [{apiGroups: [apps], resources: [deployments], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{app}}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{app}}}
subjects: [{kind: ServiceAccount, name: {{app}}, namespace: {{namespace}}}]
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
      serviceAccountName: {{app}}
      containers:
        - name: client
          image: curlimages/curl:8.10.1
          command:
            - sh
            - -c
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              while true; do
                curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/apis/apps/v1/namespaces/{{namespace}}/deployments | head -n 20
                sleep 60
              done
