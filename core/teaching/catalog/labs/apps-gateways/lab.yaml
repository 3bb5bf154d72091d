title: The Gateway API
release: 0.5.0
about: Attach a route to a shared Gateway, try a faulty release on a tenth of the requests, and move the site to HTTPS.
minutes: 20
prepare: true
editor: nano
concepts: [Gateway, HTTPRoute, canary, ReferenceGrant]
outcomes:
  - Create a Gateway, and attach a route from another namespace
  - Divide requests by weight, path and header
  - Let a Gateway use a certificate from another namespace
misconceptions:
  - belief: A route can attach to any Gateway that it names.
    step: predict-attach
members: 1
workers: 1
layout: terminal
level: application
---
apiVersion: v1
kind: Namespace
metadata: {name: infra}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: users}
spec:
  replicas: 1
  selector: {matchLabels: {app: users}}
  template:
    metadata: {labels: {app: users}}
    spec:
      containers:
        - name: hey
          image: williamyeh/hey
          args: [-z, 24h, -c, "2", -q, "10", -disable-keepalive, -host, shop.example.com, "http://198.51.100.10/"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: shop}
spec:
  replicas: 1
  selector: {matchLabels: {app: shop}}
  template:
    metadata: {labels: {app: shop}}
    spec:
      containers: [{name: echo, image: "hashicorp/http-echo:1.0", args: ["-text=shop"]}]
---
apiVersion: v1
kind: Service
metadata: {name: shop}
spec: {selector: {app: shop}, ports: [{port: 80, targetPort: 5678}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: canary}
spec:
  replicas: 1
  selector: {matchLabels: {app: canary}}
  template:
    metadata: {labels: {app: canary}}
    spec:
      containers: [{name: echo, image: "hashicorp/http-echo:1.0", args: ["-text=canary", "-status-code=500"]}]
---
apiVersion: v1
kind: Service
metadata: {name: canary}
spec: {selector: {app: canary}, ports: [{port: 80, targetPort: 5678}]}
