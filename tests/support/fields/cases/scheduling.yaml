node selector and scheduler:
  pod:
    nodeSelector: !either [&first {kubernetes.io/hostname: worker-1}, {kubernetes.io/hostname: worker-2}]
    schedulerName: !either [default-scheduler, other]
  steps: &placed [&nodes get Pod metadata.name spec.nodeName]
  expect: x:worker-1
gate:
  pod: {schedulingGates: [{name: !either [mine, other]}]}
  steps: [*nodes, "patch Pod/x spec: {schedulingGates: [{name: mine, $patch: delete}]}", *nodes]
  expect: ^x:\nx:worker
required node affinity:
  pod:
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
          - matchExpressions:
            - {key: !either [kubernetes.io/os, other], operator: !either [In, NotIn], values: !either [[linux], [other]]}
            matchFields: [{key: metadata.name, operator: !either [In, NotIn], values: [worker-1]}]
  steps: *placed
  expect: x:worker-1
node affinity without the scheduler:
  pod:
    nodeName: worker-1
    affinity: !optional
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [matchExpressions: [{key: gpu, operator: Exists}]]}
  steps: [get Pod status.phase status.reason]
  expect: Failed:NodeAffinity
preferred node affinity:
  pod:
    affinity:
      nodeAffinity:
        preferredDuringSchedulingIgnoredDuringExecution:
        - weight: !either [100, 1]
          preference: {matchExpressions: [{key: &host kubernetes.io/hostname, operator: !either [In, NotIn], values: [worker-1]}]}
        - {weight: 10, preference: {matchExpressions: [{key: *host, operator: In, values: [worker-2]}]}}
  steps: *placed
  expect: x:worker-1
required Pod affinity:
  given: &a {a: &on-first {pod: {nodeName: worker-1}, labels: {app: a, team: red}}}
  labels: {app: x, team: red}
  pod:
    affinity:
      podAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: !either [*host, other]
          labelSelector:
            matchExpressions:
            - {key: !either [app, other], operator: !either [In, NotIn], values: !either [[a], [other]]}
            - {key: app, operator: NotIn, values: [x]}
          namespaces: !either [null, [default]]
          namespaceSelector: !either [null, {matchLabels: {team: none}}]
  steps: *placed
  expect: x:worker-1
required Pod anti-affinity:
  given: *a
  labels: {app: x, team: red}
  pod:
    nodeSelector: *first
    affinity:
      podAntiAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
        - {topologyKey: *host, labelSelector: {}, matchLabelKeys: !optional [app]}
        - {topologyKey: *host, labelSelector: {}, mismatchLabelKeys: !optional [team]}
  steps: *placed
  expect: x:worker-1
preferred Pod affinity:
  given: &both {a: *on-first, b: {pod: {nodeName: worker-2}}}
  pod:
    affinity:
      podAffinity: &preferred
        preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: !either [100, 1], podAffinityTerm: {topologyKey: *host, labelSelector: !optional {matchLabels: {app: a}}}}
        - {weight: 10, podAffinityTerm: {topologyKey: *host, labelSelector: {matchLabels: {app: b}}}}
  steps: *placed
  expect: x:worker-1
preferred Pod anti-affinity:
  given: *both
  pod: {affinity: {podAntiAffinity: *preferred}}
  steps: *placed
  expect: x:worker-2
spread:
  given: *a
  labels: {app: x, team: red}
  pod:
    nodeSelector: *first
    topologySpreadConstraints:
    - maxSkew: !either [1, 2]
      topologyKey: !either [*host, kubernetes.io/os]
      whenUnsatisfiable: !either [DoNotSchedule, ScheduleAnyway]
      labelSelector: !optional {matchLabels: {team: red}}
      matchLabelKeys: !either [null, [app]]
      nodeAffinityPolicy: !optional Ignore
  steps: *placed
  expect: x:$
spread beside a tainted node:
  given: *a
  labels: {team: red}
  pod:
    schedulingGates: [{name: taint}]
    topologySpreadConstraints:
    - maxSkew: 1
      topologyKey: *host
      whenUnsatisfiable: DoNotSchedule
      labelSelector: {matchLabels: {team: red}}
      minDomains: !either [1, 2]
      nodeTaintsPolicy: !optional Honor
  steps:
  - "patch Node/worker-2 spec: {taints: [{key: k, effect: NoSchedule}]}"
  - "patch Pod/x spec: {schedulingGates: null}"
  - *nodes
  expect: x:worker-1
tolerations:
  pod:
    nodeName: worker-1
    tolerations:
    - {key: !either [a, other], value: !optional v, effect: !either [NoExecute, NoSchedule]}
    - {key: b, operator: !optional Exists, effect: NoExecute, tolerationSeconds: !optional 8}
  steps:
  - "patch Node/worker-1 spec: {taints: [{key: a, value: v, effect: NoExecute}, {key: b, value: v, effect: NoExecute}]}"
  - wait 5
  - *nodes
  - wait 8
  - *nodes
  expect: ^x:worker-1\n\Z
preemption:
  alone: true
  given:
    high: {kind: PriorityClass, object: {value: 10}}
    low: {pod: {nodeName: worker-1}, container: &large {resources: {requests: {cpu: "3"}}}}
  container: *large
  pod:
    nodeSelector: *first
    priorityClassName: !optional high
    priority: !only [null, 5]
    preemptionPolicy: !only [null, Never]
  steps: [wait 5, *nodes]
  expect: ^x:worker-1$
