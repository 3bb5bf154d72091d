title: NetworkPolicies
release: 0.5.0
about: Isolate a server, admit only the right clients, and restrict where a client can connect.
minutes: 20
prepare: true
editor: nano
concepts: [NetworkPolicy, ingress, egress, namespaceSelector]
outcomes:
  - Isolate the Pods of a namespace
  - Admit clients by label, namespace and port
  - Restrict outgoing traffic without breaking DNS
misconceptions:
  - belief: An egress rule for a server is all that a client needs to call it.
    step: predict-egress
members: 1
workers: 1
layout: terminal
level: traffic
---
apiVersion: v1
kind: Namespace
metadata: {name: ops}
---
# The Pods below are created before a controller could add this.
apiVersion: v1
kind: ServiceAccount
metadata: {name: default, namespace: ops}
---
apiVersion: v1
kind: Pod
metadata: {name: api, labels: {app: api}}
spec:
  containers: [{name: api, image: "hashicorp/http-echo:1.0", args: ["-text=ok"], ports: [{containerPort: 5678}]}]
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 80, targetPort: 5678}]}
---
apiVersion: v1
kind: Pod
metadata: {name: web, namespace: default, labels: {app: web}}
spec:
  containers:
    - {name: client, image: "busybox:1.37", command: [sh, -c, "while sleep 2; do wget -qO- -T 1 http://api.default; done"]}
---
apiVersion: v1
kind: Pod
metadata: {name: guest, namespace: default, labels: {app: guest}}
spec:
  containers:
    - {name: client, image: "busybox:1.37", command: [sh, -c, "while sleep 2; do wget -qO- -T 1 http://api.default; done"]}
---
apiVersion: v1
kind: Pod
metadata: {name: monitor, namespace: ops, labels: {app: monitor}}
spec:
  containers:
    - {name: client, image: "busybox:1.37", command: [sh, -c, "while sleep 2; do wget -qO- -T 1 http://api.default; done"]}
---
apiVersion: v1
kind: Pod
metadata: {name: debug, namespace: ops, labels: {app: debug}}
spec:
  containers:
    - {name: client, image: "busybox:1.37", command: [sh, -c, "while sleep 2; do wget -qO- -T 1 http://api.default; done"]}
