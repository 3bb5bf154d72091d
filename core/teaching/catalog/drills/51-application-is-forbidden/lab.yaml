title: An application is forbidden to read
release: 0.3.0
about: An application gets status 403 from the API server.
domain: architecture
difficulty: medium
variants:
  old: [default, staging, sandbox]
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{app}}}

---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{app}}}
rules: [{apiGroups: [""], resources: [configmaps], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{app}}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{app}}}
subjects: [{kind: ServiceAccount, name: {{app}}, namespace: {{old}}}]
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
                curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/{{namespace}}/configmaps | head -n 20
                sleep 60
              done
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: {{app2}}}

---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: {{app2}}}
rules: [{apiGroups: [""], resources: [services], verbs: [get, list]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: {{app2}}}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: {{app2}}}
subjects: [{kind: ServiceAccount, name: {{app2}}, namespace: {{namespace}}}]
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
      terminationGracePeriodSeconds: 2
      serviceAccountName: {{app2}}
      containers:
        - name: client
          image: curlimages/curl:8.10.1
          command:
            - sh
            - -c
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              while true; do
                curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" https://kubernetes.default.svc/api/v1/namespaces/{{namespace}}/services | head -n 20
                sleep 60
              done
