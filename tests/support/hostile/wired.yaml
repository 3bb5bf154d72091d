# Objects that refer to each other and use many optional fields. `variants.py` changes one field of each at a time.
# A kind that is missing here takes its object from `samples.py`. The order is the order of creation.
apiVersion: v1
kind: Node
metadata: {name: visitor, labels: {kubernetes.io/hostname: visitor, topology.kubernetes.io/zone: zone-b}}
spec:
  podCIDR: 10.9.0.0/24
  podCIDRs: [10.9.0.0/24]
  providerID: example://visitor
  taints: [{key: team, value: web, effect: NoSchedule, timeAdded: "2026-01-01T00:00:00Z"}]
---
# Replaces the Node of a running kubelet.
apiVersion: v1
kind: Node
metadata: {name: worker-2, labels: {kubernetes.io/hostname: worker-2, kubernetes.io/os: linux}}
spec: {podCIDR: 10.244.2.0/24, podCIDRs: [10.244.2.0/24]}
---
apiVersion: cloud.cluster-viz.dev/v1
kind: NodePool
metadata: {name: spare}
spec:
  replicas: 1
  minSize: 0
  maxSize: 1
  template:
    cpu: 2
    memory: 4Gi
    startupSeconds: 600
    labels: {team: web}
    taints: [{key: team, value: web, effect: NoSchedule}]
    kubeReserved: {cpu: 100m, memory: 100Mi}
  rollout: {maxSurge: 1, maxUnavailable: 1}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: settings, annotations: {meta.helm.sh/release-name: site, meta.helm.sh/release-namespace: hostile}}
data: {GREETING: hello}
binaryData: {blob: AAEC}
---
apiVersion: v1
kind: Secret
metadata: {name: login, labels: {owner: helm, name: site, version: "1", status: deployed}}
type: Opaque
data: {password: Yg==, tls.crt: Yg==, tls.key: Yg==}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web}
secrets: [{kind: Secret, namespace: hostile, name: login}]
imagePullSecrets: [{name: login}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules: [{apiGroups: [apps], resources: [deployments], resourceNames: [web], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: ServiceAccount, namespace: hostile, name: web}, {kind: Group, name: team}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: reader}
aggregationRule: {clusterRoleSelectors: [{matchLabels: {app: a}}]}
rules: [{nonResourceURLs: [/healthz], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: reader}
subjects: [{kind: ServiceAccount, namespace: hostile, name: web}, {kind: User, name: ada}]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: high}
value: 10
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: plain}
handler: runc
overhead: {podFixed: {cpu: 1m}}
scheduling: {nodeSelector: {kubernetes.io/os: linux}, tolerations: [{key: team, operator: Exists}]}
---
apiVersion: v1
kind: LimitRange
metadata: {name: limits}
spec:
  limits:
    - {type: Container, min: {cpu: 1m}, defaultRequest: {cpu: 1m}}
    - {type: PersistentVolumeClaim, min: {storage: 1Mi}, max: {storage: 1Ti}}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec:
  hard: {pods: "500"}
  scopeSelector: {matchExpressions: [{scopeName: PriorityClass, operator: In, values: [high]}]}
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: late}
provisioner: ebs.csi.aws.com
parameters: {type: gp3}
volumeBindingMode: WaitForFirstConsumer
allowVolumeExpansion: true
allowedTopologies: [{matchLabelExpressions: [{key: kubernetes.io/os, values: [linux]}]}]
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: reserved, labels: {topology.kubernetes.io/zone: zone-a}}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteMany]
  storageClassName: manual
  claimRef: {apiVersion: v1, kind: PersistentVolumeClaim, namespace: hostile, name: shared}
  hostPath: {path: /srv/shared, type: DirectoryOrCreate}
  nodeAffinity:
    required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: In, values: [linux]}]}]}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: released, annotations: {pv.kubernetes.io/provisioned-by: ebs.csi.aws.com}}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  claimRef: {namespace: hostile, name: deleted, uid: "1"}
  csi: {driver: ebs.csi.aws.com, volumeHandle: vol-1, volumeAttributes: {a: b}, nodeStageSecretRef: {namespace: hostile, name: login}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: shared}
spec: {accessModes: [ReadWriteMany], storageClassName: manual, volumeName: reserved, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec: {accessModes: [ReadWriteOnce], storageClassName: late, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: copy, annotations: {volume.kubernetes.io/selected-node: worker-1}}
spec:
  accessModes: [ReadWriteOncePod]
  storageClassName: late
  selector: {matchLabels: {app: a}}
  dataSource: {kind: PersistentVolumeClaim, name: data}
  resources: {requests: {storage: 1Gi}}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: worker-2}
spec: {drivers: [{name: ebs.csi.aws.com, nodeID: worker-2, topologyKeys: [kubernetes.io/os], allocatable: {count: 9}}]}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: attached}
spec: {attacher: ebs.csi.aws.com, nodeName: worker-1, source: {persistentVolumeName: released}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, annotations: {kubernetes.io/change-cause: first, deployment.kubernetes.io/revision: "1"}}
spec:
  replicas: 1
  selector: {matchLabels: {app: web}}
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 25%}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: web
      containers:
        - name: c
          image: nginx:1.27
          ports: [{name: http, containerPort: 80}]
          resources: {requests: {cpu: 10m}}
          envFrom: [{configMapRef: {name: settings}}]
      volumes: [{name: shared, persistentVolumeClaim: {claimName: shared}}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: store}
spec:
  serviceName: store
  selector: {matchLabels: {app: store}}
  updateStrategy: {type: RollingUpdate, rollingUpdate: {partition: 0}}
  persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete, whenScaled: Delete}
  template:
    metadata: {labels: {app: store}}
    spec: {containers: [{name: c, image: "nginx:1.27", volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], storageClassName: late, resources: {requests: {storage: 1Gi}}}
---
apiVersion: batch/v1
kind: Job
metadata: {name: failing}
spec:
  completionMode: Indexed
  completions: 1
  backoffLimitPerIndex: 0
  ttlSecondsAfterFinished: 600
  successPolicy: {rules: [{succeededIndexes: "0", succeededCount: 1}]}
  podFailurePolicy:
    rules:
      - {action: Ignore, onPodConditions: [{type: DisruptionTarget, status: "True"}]}
      - {action: FailJob, onExitCodes: {containerName: c, operator: In, values: [1]}}
  template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ["false"]}]}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: minutely}
spec:
  schedule: "* * * * *"
  timeZone: UTC
  concurrencyPolicy: Replace
  jobTemplate:
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: [sleep, 1d]}]}}}
---
apiVersion: v1
kind: Pod
metadata: {name: configured, labels: {app: web}, annotations: {kubectl.kubernetes.io/default-container: c}}
spec:
  serviceAccountName: web
  imagePullSecrets: [{name: login}]
  hostname: configured
  subdomain: store
  hostAliases: [{ip: 192.0.2.9, hostnames: [db.test]}]
  dnsConfig: {nameservers: [192.0.2.53], searches: [test], options: [{name: ndots, value: "2"}]}
  initContainers: [{name: init, image: busybox, command: ["true"]}]
  containers:
    - name: c
      image: nginx:1.27
      ports: [{name: http, containerPort: 80, hostIP: 127.0.0.1}]
      resources: {requests: {cpu: 10m, memory: 16Mi}, limits: {memory: 64Mi}}
      readinessProbe: {httpGet: {port: http, path: /, httpHeaders: [{name: Host, value: shop.test}]}}
      livenessProbe: {tcpSocket: {port: 80, host: 127.0.0.1}}
      lifecycle: {postStart: {exec: {command: ["true"]}}, preStop: {httpGet: {port: 80}}}
      envFrom: [{prefix: A_, configMapRef: {name: settings}}, {secretRef: {name: login, optional: true}}]
      env:
        - {name: URL, value: "http://web:80"}
        - {name: A, valueFrom: {configMapKeyRef: {name: settings, key: GREETING}}}
        - {name: B, valueFrom: {secretKeyRef: {name: login, key: password}}}
        - {name: C, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
        - {name: D, valueFrom: {resourceFieldRef: {containerName: c, resource: limits.memory, divisor: 1Mi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: mounting, labels: {app: victim}}
spec:
  containers:
    - name: c
      image: nginx:1.27
      volumeMounts:
        - {name: config, mountPath: /greeting, subPath: GREETING}
        - {name: secret, mountPath: /secret}
        - {name: all, mountPath: /all}
        - {name: data, mountPath: /data}
  volumes:
    - {name: config, configMap: {name: settings, items: [{key: GREETING, path: GREETING}]}}
    - {name: secret, secret: {secretName: login}}
    - {name: data, persistentVolumeClaim: {claimName: data}}
    - {name: host, hostPath: {path: /tmp}}
    - {name: scratch, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
    - name: all
      projected:
        sources:
          - configMap: {name: settings}
          - secret: {name: login, items: [{key: password, path: password}]}
          - downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}
          - serviceAccountToken: {path: token, audience: web}
---
# Bound without the scheduler, and crashes.
apiVersion: v1
kind: Pod
metadata:
  name: bound
  labels: {app: web}
  finalizers: [example.org/keep]
  ownerReferences: [{apiVersion: example.org/v1, kind: Thing, name: a, uid: "1", controller: true}]
spec:
  nodeName: worker-1
  securityContext: {runAsUser: 1000, sysctls: [{name: net.ipv4.tcp_syncookies, value: "1"}], seccompProfile: {type: RuntimeDefault}}
  containers: [{name: c, image: busybox, command: ["false"], securityContext: {capabilities: {drop: [ALL]}}}]
  volumes: [{name: shared, persistentVolumeClaim: {claimName: shared}}]
---
# Fits on no node, so the autoscaler looks at it.
apiVersion: v1
kind: Pod
metadata: {name: pending, labels: {app: pending}}
spec:
  priorityClassName: high
  runtimeClassName: plain
  readinessGates: [{conditionType: example.org/ready}]
  nodeSelector: {kubernetes.io/os: linux}
  tolerations: [{key: team, operator: Equal, value: web, effect: NoExecute, tolerationSeconds: 5}]
  topologySpreadConstraints:
    - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: web}}}
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms:
          - matchExpressions: [{key: team, operator: In, values: [none]}]
            matchFields: [{key: metadata.name, operator: NotIn, values: [visitor]}]
    podAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - {weight: 1, podAffinityTerm: {topologyKey: kubernetes.io/os, labelSelector: {matchLabels: {app: web}}}}
    podAntiAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        - topologyKey: kubernetes.io/hostname
          namespaces: [hostile]
          labelSelector: {matchExpressions: [{key: app, operator: In, values: [store]}]}
  containers: [{name: c, image: "nginx:1.27", ports: [{containerPort: 80, hostPort: 8080, hostIP: 192.0.2.1}]}]
  volumes:
    - name: own
      ephemeral:
        volumeClaimTemplate:
          metadata: {labels: {app: pending}}
          spec: {accessModes: [ReadWriteOnce], storageClassName: late, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Service
metadata: {name: web, annotations: {cluster-viz.dev/users: "1 /"}}
spec:
  type: LoadBalancer
  selector: {app: web}
  externalIPs: [192.0.2.10]
  loadBalancerIP: 203.0.113.50
  loadBalancerSourceRanges: [192.0.2.0/24]
  externalTrafficPolicy: Local
  sessionAffinity: ClientIP
  ports: [{name: http, port: 80, targetPort: http, appProtocol: http}]
---
apiVersion: v1
kind: Service
metadata: {name: store}
spec: {clusterIP: None, selector: {app: store}, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: alias}
spec: {type: ExternalName, externalName: web.hostile.svc.cluster.local}
---
apiVersion: v1
kind: Service
metadata: {name: manual, annotations: {cluster-viz.dev/users: "1 /"}}
spec: {trafficDistribution: PreferSameZone, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: peers}
spec: {clusterIP: None, ports: [{name: http, port: 80}]}
---
apiVersion: v1
kind: Endpoints
metadata: {name: manual}
subsets:
  - addresses:
      - ip: 10.244.1.2
        hostname: a
        nodeName: worker-1
        targetRef: {kind: Pod, namespace: hostile, name: configured, uid: "1"}
    notReadyAddresses: [{ip: 10.244.1.3, targetRef: {kind: Pod, namespace: hostile, name: bound}}]
    ports: [{name: http, port: 80}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: manual, labels: {kubernetes.io/service-name: manual}}
addressType: IPv4
endpoints:
  - addresses: [10.244.2.2]
    conditions: {ready: true, serving: true, terminating: false}
    hostname: b
    nodeName: worker-2
    zone: zone-a
    hints: {forZones: [{name: zone-a}]}
    targetRef: {kind: Pod, namespace: hostile, name: configured, uid: "1"}
ports: [{name: http, port: 80, protocol: TCP}]
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: peers, labels: {kubernetes.io/service-name: peers}}
addressType: IPv6
endpoints: [{addresses: ["fd00::2"], hostname: a, conditions: {ready: false}, targetRef: {kind: Pod, namespace: hostile, name: bound}}]
ports: [{name: http, port: 80}]
---
# The controller must correct or delete a slice that carries its label.
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata:
  name: web
  labels: {kubernetes.io/service-name: web, endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io}
addressType: IPv4
endpoints: [{addresses: [10.244.2.3], targetRef: {kind: Pod, namespace: hostile, name: bound, uid: "1"}}]
ports: [{name: http, port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: site
  annotations:
    cluster-viz.dev/users: "1 /"
    nginx.ingress.kubernetes.io/rewrite-target: /
    nginx.ingress.kubernetes.io/ssl-redirect: "false"
    nginx.ingress.kubernetes.io/whitelist-source-range: 0.0.0.0/0
spec:
  ingressClassName: nginx
  tls: [{hosts: [shop.test], secretName: login}]
  defaultBackend: {resource: {apiGroup: example.org, kind: Bucket, name: a}}
  rules:
    - host: shop.test
      http: {paths: [{path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}]}
    - http: {paths: [{path: /manual, pathType: ImplementationSpecific, backend: {service: {name: manual, port: {number: 80}}}}]}
---
apiVersion: gateway.networking.k8s.io/v1
kind: GatewayClass
metadata: {name: own}
spec: {controllerName: cluster-viz.dev/simulated-gateway}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: own
  listeners:
    - name: http
      port: 80
      protocol: HTTP
      allowedRoutes:
        kinds: [{kind: HTTPRoute}]
        namespaces:
          from: Selector
          selector: {matchExpressions: [{key: kubernetes.io/metadata.name, operator: In, values: [hostile]}]}
    - {name: https, port: 443, protocol: HTTPS, hostname: shop.test, tls: {certificateRefs: [{namespace: hostile, name: login}]}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: fixed}
spec:
  gatewayClassName: simulated
  addresses: [{type: IPAddress, value: 198.51.100.60}]
  listeners: [{name: http, port: 80, protocol: HTTP}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: site}
spec:
  parentRefs: [{namespace: hostile, name: public, sectionName: http, port: 80}]
  hostnames: [shop.test]
  rules:
    - matches: [{path: {type: PathPrefix, value: /}, method: GET}]
      filters:
        - {type: URLRewrite, urlRewrite: {hostname: web, path: {type: ReplacePrefixMatch, replacePrefixMatch: /}}}
        - {type: RequestHeaderModifier, requestHeaderModifier: {set: [{name: a, value: b}], remove: [c]}}
      backendRefs: [{namespace: hostile, name: web, port: 80, weight: 2}]
      timeouts: {request: 1s}
    - matches: [{path: {value: /old}, headers: [{name: Host, value: shop.test}]}]
      filters: [{type: RequestRedirect, requestRedirect: {scheme: https, port: 443}}]
    - matches: [{path: {value: /api}, queryParams: [{name: a, value: b}]}]
      backendRefs: [{namespace: default, name: kubernetes, port: 443}]
---
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: {name: site, namespace: default}
spec:
  from: [{group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: hostile}]
  to: [{group: "", kind: Service, name: kubernetes}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {matchLabels: {app: web}}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - {podSelector: {matchLabels: {app: client}}, namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: hostile}}}
        - ipBlock: {cidr: 0.0.0.0/0}
      ports: [{port: http, protocol: TCP}]
  egress: [{to: [{ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}], ports: [{port: 53, endPort: 54, protocol: UDP}]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 50%, selector: {matchLabels: {app: web}}, unhealthyPodEvictionPolicy: AlwaysAllow}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  maxReplicas: 2
  behavior: {scaleUp: {selectPolicy: Max, policies: [{type: Pods, value: 1, periodSeconds: 15}]}}
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
    - {type: ContainerResource, containerResource: {container: c, name: memory, target: {type: AverageValue, averageValue: 1Gi}}}
    - {type: Pods, pods: {metric: {name: requests}, target: {type: AverageValue, averageValue: "5"}}}
    - {type: External, external: {metric: {name: queue, selector: {matchLabels: {a: b}}}, target: {type: Value, value: "5"}}}
    - type: Object
      object: {describedObject: {apiVersion: v1, kind: Service, name: web}, metric: {name: hits}, target: {type: Value, value: "5"}}
---
apiVersion: v1
kind: Event
metadata: {name: pending.1}
involvedObject: {apiVersion: v1, kind: Pod, namespace: hostile, name: pending, uid: "1", fieldPath: "spec.containers{c}"}
related: {kind: Node, name: worker-1}
source: {component: kubelet, host: worker-1}
type: Warning
reason: FailedScheduling
message: no node fits
count: 3
firstTimestamp: "2026-01-01T00:00:00Z"
lastTimestamp: "2026-01-01T00:00:00Z"
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: visitor, namespace: kube-node-lease}
spec: {holderIdentity: visitor, leaseDurationSeconds: 40, renewTime: "2026-01-01T00:00:00.000000Z"}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: PodChaos
metadata: {name: kill}
spec:
  action: container-kill
  containerNames: [c]
  mode: fixed
  value: "1"
  selector: {pods: {hostile: [mounting]}}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: NetworkChaos
metadata: {name: slow}
spec:
  action: netem
  mode: one
  selector: {namespaces: [hostile], labelSelectors: {app: victim}}
  direction: to
  target: {mode: one, selector: {expressionSelectors: [{key: app, operator: In, values: [store]}]}}
  externalTargets: [192.0.2.0/24]
  delay: {latency: 10ms, jitter: 1ms}
  loss: {loss: "1"}
  duration: 10m
---
apiVersion: chaos-mesh.org/v1alpha1
kind: StressChaos
metadata: {name: busy}
spec:
  mode: one
  selector: {labelSelectors: {app: victim}, fieldSelectors: {status.phase: Running}, podPhaseSelectors: [Running]}
  stressors: {cpu: {workers: 1, load: 5}, memory: {workers: 1, size: 1MB}}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: DNSChaos
metadata: {name: names}
spec:
  action: error
  mode: one
  patterns: [db.*]
  selector: {labelSelectors: {app: victim}, nodeSelectors: {kubernetes.io/os: linux}}
---
apiVersion: chaos-mesh.org/v1alpha1
kind: Schedule
metadata: {name: often}
spec:
  schedule: "@every 30s"
  type: PodChaos
  historyLimit: 1
  podChaos: {action: pod-failure, mode: one, duration: 5s, selector: {labelSelectors: {app: victim}}}
---
# Admission sees only PodTemplates, so that it lets the other variants in.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: limit}
spec:
  paramKind: {apiVersion: v1, kind: ConfigMap}
  matchConstraints: {resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [podtemplates]}]}
  variables: [{name: a, expression: "1"}]
  validations: [{expression: "false", message: refused, reason: Invalid}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: limit}
spec:
  policyName: limit
  validationActions: [Warn]
  paramRef: {namespace: hostile, name: settings, parameterNotFoundAction: Allow}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: check}
webhooks:
  - name: check.example.org
    clientConfig: {service: {namespace: hostile, name: web, path: /check, port: 80}}
    rules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [podtemplates]}]
    objectSelector: {matchLabels: {app: a}}
    failurePolicy: Ignore
    timeoutSeconds: 1
    sideEffects: None
    admissionReviewVersions: [v1]
