title: Users, ServiceAccounts and RBAC
release: 0.5.0
about: Give an application and a user only the access that they need, and find a binding that grants too much.
minutes: 20
prepare: true
editor: nano
concepts: [ServiceAccount, Role, ClusterRole, RoleBinding, client certificate]
outcomes:
  - Give an application its own identity, and only the access that it needs
  - Add a user with a client certificate
  - Grant a ClusterRole in one namespace
  - Find and remove a binding that grants too much
misconceptions:
  - belief: A ClusterRole always grants access in every namespace.
    step: predict-scope
members: 1
workers: 1
profile: classroom
layout: terminal
level: permissions
omit: [etcd, scheduler, controllers, node-components, node-usage, system-pods]
---
apiVersion: v1
kind: Namespace
metadata: {name: shop}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: monitor}
spec:
  strategy: {type: Recreate}
  selector: {matchLabels: {app: monitor}}
  template:
    metadata: {labels: {app: monitor}}
    spec:
      terminationGracePeriodSeconds: 1
      containers:
        - name: monitor
          image: curlimages/curl:8.10.1
          command:
            - sh
            - -c
            - |
              cd /var/run/secrets/kubernetes.io/serviceaccount
              while true; do
                curl -sS --cacert ca.crt -H "Authorization: Bearer $(cat token)" -o /tmp/response \
                  https://kubernetes.default.svc/api/v1/namespaces/default/pods
                grep -o -e PodList -e 'pods is forbidden[^,]*' /tmp/response | tr -d '\\"'
                sleep 5
              done
          readinessProbe: {exec: {command: [grep, -q, PodList, /tmp/response]}, periodSeconds: 5}
