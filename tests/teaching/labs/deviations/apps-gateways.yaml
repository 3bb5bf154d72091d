- lab: apps-gateways
  step: gateway
  name: the class of the example
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: Gateway
      metadata: {name: public, namespace: infra}
      spec:
        gatewayClassName: envoy
        addresses: [{value: 198.51.100.10}]
        listeners:
        - {name: http, port: 80, protocol: HTTP}
  shows: Your Gateway names a class that this cluster does not have

- lab: apps-gateways
  step: route
  name: a parent without a namespace
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs:
        - {name: public}
        hostnames: [shop.example.com]
        rules:
        - backendRefs: [{name: shop, port: 80}]
  shows: Your route refers to a Gateway in default

- lab: apps-gateways
  step: route
  name: the port of the container
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs:
        - {name: public, namespace: infra}
        hostnames: [shop.example.com]
        rules:
        - backendRefs: [{name: shop, port: 5678}]
  shows: 5678 is the port of the container

- lab: apps-gateways
  step: attach
  name: a ReferenceGrant
  do:
    - |
      kubectl apply -f -
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop, namespace: infra}
      spec:
        from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default}]
        to: [{group: gateway.networking.k8s.io, kind: Gateway}]
  shows: A ReferenceGrant does not attach a route

- lab: apps-gateways
  step: attach
  name: a selector for the route
  do:
    - kubectl label httproute shop team=shop
    - |
      kubectl patch gateway public -n infra --type=json -p '[{"op": "add", "path": "/spec/listeners/0/allowedRoutes", "value": {"namespaces": {"from": "Selector", "selector": {"matchLabels": {"team": "shop"}}}}}]'
  shows: The listener's selector asks for a label that the namespace default does

- lab: apps-gateways
  step: weights
  name: two rules
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: public, namespace: infra}]
        hostnames: [shop.example.com]
        rules:
          - backendRefs:
              - {name: shop, port: 80, weight: 90}
          - backendRefs:
              - {name: canary, port: 80, weight: 10}
  shows: Each backend has a rule of its own

- lab: apps-gateways
  step: weights
  name: a weight as a percentage
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: public, namespace: infra}]
        hostnames: [shop.example.com]
        rules:
          - backendRefs:
              - {name: shop, port: 80}
              - {name: canary, port: 80, weight: 10}
  shows: A weight is not a percentage

- lab: apps-gateways
  step: match
  name: the header first
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: public, namespace: infra}]
        hostnames: [shop.example.com]
        rules:
          - matches:
              - headers: [{name: X-Channel, value: beta}]
              - path: {type: PathPrefix, value: /}
            backendRefs: [{name: canary, port: 80}]
          - backendRefs: [{name: shop, port: 80}]
  shows: The order of the entries in matches makes no difference

- lab: apps-gateways
  step: match
  name: no rule for other requests
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: shop}
      spec:
        parentRefs: [{name: public, namespace: infra}]
        hostnames: [shop.example.com]
        rules:
          - matches:
              - path: {type: PathPrefix, value: /}
                headers: [{name: X-Channel, value: beta}]
            backendRefs: [{name: canary, port: 80}]
  shows: Every rule of your route requires a header

- lab: apps-gateways
  step: https
  name: the grant beside the Gateway
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop-tls, namespace: infra}
      spec:
        from:
          - {group: gateway.networking.k8s.io, kind: Gateway, namespace: infra}
        to:
          - {group: "", kind: Secret, name: shop-tls}
  shows: Your ReferenceGrant is in infra, so it covers only objects in infra

- lab: apps-gateways
  step: https
  name: from names the Secret
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1beta1
      kind: ReferenceGrant
      metadata: {name: shop-tls, namespace: default}
      spec:
        from:
          - {group: gateway.networking.k8s.io, kind: Gateway, namespace: default}
        to:
          - {group: "", kind: Secret, name: shop-tls}
  shows: Your grant admits only references that start in default

- lab: apps-gateways
  step: challenge
  name: a parent without a namespace
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: mobile}
      spec:
        parentRefs:
        - {name: public}
        hostnames: [m.example.com]
        rules:
        - matches:
          - path:
              type: PathPrefix
              value: /cart
            headers: [{name: X-Team, value: qa}]
          backendRefs:
          - {name: canary, port: 80}
        - backendRefs: [{name: shop, port: 80}]
  shows: Your route refers to a Gateway in default

- lab: apps-gateways
  step: challenge
  name: two entries
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: mobile}
      spec:
        parentRefs:
        - {name: public, namespace: infra}
        hostnames: [m.example.com]
        rules:
        - matches:
          - path:
              type: PathPrefix
              value: /cart
          - headers: [{name: X-Team, value: qa}]
          backendRefs:
          - {name: canary, port: 80}
        - backendRefs: [{name: shop, port: 80}]
  shows: One entry of matches in the rule for canary does not require

- lab: apps-gateways
  step: challenge
  name: no rule for other requests
  do:
    - |
      apply
      apiVersion: gateway.networking.k8s.io/v1
      kind: HTTPRoute
      metadata: {name: mobile}
      spec:
        parentRefs:
        - {name: public, namespace: infra}
        hostnames: [m.example.com]
        rules:
        - matches:
          - path:
              type: PathPrefix
              value: /cart
            headers: [{name: X-Team, value: qa}]
          backendRefs:
          - {name: canary, port: 80}
  shows: Every rule of your route requires a header
