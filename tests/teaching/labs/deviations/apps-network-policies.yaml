- lab: apps-network-policies
  step: allow
  name: swapped selectors
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-web}
      spec:
        podSelector: {matchLabels: {app: web}}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {app: api}
          ports: [{protocol: TCP, port: 5678}]
  shows: Your policy selects web, so its ingress rules admit connections to web

- lab: apps-network-policies
  step: allow
  name: the port of the Service
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-web}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {app: web}
          ports: [{protocol: TCP, port: 80}]
  shows: Port 80 belongs to the Service

- lab: apps-network-policies
  step: allow
  name: two rules
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-web}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {app: web}
        - ports: [{protocol: TCP, port: 5678}]
  shows: Your policy has from and ports in separate rules

- lab: apps-network-policies
  step: namespaces
  name: only a Pod selector
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-monitor}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
          - from:
              - podSelector: {matchLabels: {app: monitor}}
            ports:
              - {protocol: TCP, port: 5678}
  shows: A podSelector on its own matches only Pods in the policy's namespace

- lab: apps-network-policies
  step: namespaces
  name: the policy beside the client
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: api-from-monitor, namespace: ops}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Ingress]
        ingress:
          - from:
              - namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: ops}}
                podSelector: {matchLabels: {app: monitor}}
            ports:
              - {protocol: TCP, port: 5678}
  shows: Your policy is in ops, so it cannot select the Pod api

- lab: apps-network-policies
  step: egress
  name: swapped selectors
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web-to-api}
      spec:
        podSelector: {matchLabels: {app: api}}
        policyTypes: [Egress]
        egress:
        - to:
          - podSelector:
              matchLabels: {app: web}
          ports: [{protocol: TCP, port: 5678}]
  shows: Your policy selects api, so it restricts the connections that api opens

- lab: apps-network-policies
  step: egress
  name: the port of the Service
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web-to-api}
      spec:
        podSelector: {matchLabels: {app: web}}
        policyTypes: [Egress]
        egress:
        - to:
          - podSelector:
              matchLabels: {app: api}
          ports: [{protocol: TCP, port: 80}]
  shows: Port 80 belongs to the Service

- lab: apps-network-policies
  step: egress
  name: two rules
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web-to-api}
      spec:
        podSelector: {matchLabels: {app: web}}
        policyTypes: [Egress]
        egress:
        - to:
          - podSelector:
              matchLabels: {app: api}
        - ports: [{protocol: TCP, port: 5678}]
  shows: Your policy has to and ports in separate rules

- lab: apps-network-policies
  step: dns
  name: no protocol
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web-to-dns}
      spec:
        podSelector: {matchLabels: {app: web}}
        policyTypes: [Egress]
        egress:
        - ports:
          - {port: 53}
  shows: Your entry for port 53 covers only TCP, which is the default

- lab: apps-network-policies
  step: dns
  name: only UDP
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web-to-dns}
      spec:
        podSelector: {matchLabels: {app: web}}
        policyTypes: [Egress]
        egress:
        - ports:
          - {protocol: UDP, port: 53}
  shows: Your entry for port 53 covers only UDP

- lab: apps-network-policies
  step: dns
  name: a rule without ports
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: web-to-dns}
      spec:
        podSelector: {matchLabels: {app: web}}
        policyTypes: [Egress]
        egress:
        - to: [{namespaceSelector: {}}]
  shows: One of your rules has no ports, so it allows every port

- lab: apps-network-policies
  step: challenge
  name: the policy in default
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: metrics}
      spec:
        podSelector:
          matchLabels: {app: metrics}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {app: monitor}
          - podSelector:
              matchLabels: {app: api}
            namespaceSelector:
              matchLabels:
                kubernetes.io/metadata.name: default
          ports: [{protocol: TCP, port: 9090}]
  shows: Your policy is in default, so it cannot select the Pod metrics

- lab: apps-network-policies
  step: challenge
  name: api without its namespace
  do:
    - |
      apply
      apiVersion: networking.k8s.io/v1
      kind: NetworkPolicy
      metadata: {name: metrics, namespace: ops}
      spec:
        podSelector:
          matchLabels: {app: metrics}
        policyTypes: [Ingress]
        ingress:
        - from:
          - podSelector:
              matchLabels: {app: monitor}
          - podSelector:
              matchLabels: {app: api}
          - namespaceSelector:
              matchLabels:
                kubernetes.io/metadata.name: default
          ports: [{protocol: TCP, port: 9090}]
  shows: Your entry for api has only a podSelector, so it matches only
