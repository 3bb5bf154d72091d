title: Ingress and TLS
release: 0.5.0
about: Trace the statuses 404 and 503 to their causes in an Ingress, route by path, and serve a site over HTTPS.
minutes: 20
prepare: true
editor: nano
concepts: [Ingress, IngressClass, pathType, TLS]
outcomes:
  - Trace the statuses 404 and 503 to a mistake in an Ingress
  - Write an Ingress that routes by host and path
  - Serve a site over HTTPS with your own certificate
misconceptions:
  - belief: A path of the type Prefix matches every URL that starts with the same characters.
    step: predict-path
members: 1
workers: 1
layout: terminal
level: application
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: site
  annotations: {cluster-viz.dev/users: "10 /; 5 /api; 5 /api/orders"}
spec:
  ingressClassName: traefik
  rules:
    - host: shop.example.com
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: shop, port: {number: 80}}}}
          - {path: /api, pathType: Exact, backend: {service: {name: api, port: {number: 5678}}}}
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
metadata: {name: api}
spec:
  replicas: 1
  selector: {matchLabels: {app: api}}
  template:
    metadata: {labels: {app: api}}
    spec:
      containers: [{name: echo, image: "hashicorp/http-echo:1.0", args: ["-text=api"]}]
---
apiVersion: v1
kind: Service
metadata: {name: api}
spec: {selector: {app: api}, ports: [{port: 80, targetPort: 5678}]}
