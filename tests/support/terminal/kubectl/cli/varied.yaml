# Objects in varied states, for comparing the built-in kubectl with the real one.
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  namespace: kube-public
  labels: {app: web}
  annotations: {note: "two\nlines", empty: ""}
data:
  a10: "yes"
  a2: "010"
  a_b: "*"
  aB: "&"
  c1x: "1:20"
  a-1: "- x"
  a01: "1e999"
  b1: "2026-1-2"
  k9B: x
  k90: x
  B_c: "1e3"
  empty: ""
  page.html: "<h1>Grüße & 日本 😀</h1>\n  indented \n"
  script: "set -e\nif true; then\n\techo 100%\nfi\n"
  long: "a sentence that is long enough to be folded: by the YAML encoder, which breaks its lines after eighty columns"
  date: "2026-01-01"
binaryData: {blob: AAEC}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: script, annotations: {note: "two\nlines 5%d", empty: ""}}
data: {run.sh: "if true; then\n\techo 100% Grüße\nfi\n"}
binaryData: {blob: AAEC}
---
apiVersion: v1
kind: Secret
metadata: {name: password}
stringData: {password: example}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web, labels: {app: web}}
spec:
  replicas: 5
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}, annotations: {a: b, c: d}}
    spec:
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {app: web}}}
      containers:
        - name: main
          image: nginx:1.27
          ports: [{name: http, containerPort: 80}, {containerPort: 53, protocol: UDP}]
          resources: {requests: {cpu: 10m, memory: 32Mi}, limits: {cpu: "0.5", memory: 1Gi}}
          readinessProbe: {httpGet: {port: http, path: "/?full=1"}}
          livenessProbe: {tcpSocket: {port: 80}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: idle}
spec:
  replicas: 0
  strategy: {type: Recreate}
  selector: {matchExpressions: [{key: app, operator: In, values: [idle, absent]}]}
  template:
    metadata: {labels: {app: idle}}
    spec: {containers: [{name: main, image: nginx}]}
---
apiVersion: v1
kind: Pod
metadata: {name: crash, labels: {app: failing}}
spec:
  containers: [{name: main, image: busybox, command: [sh, -c, "echo one\nprintf 'a\\rb\\tc\\n'; echo why > /dev/termination-log; printf end; exit 3"]}]
---
apiVersion: v1
kind: Pod
metadata: {name: no-image, labels: {app: failing}}
spec: {containers: [{name: main, image: "nginx:nope"}]}
---
apiVersion: v1
kind: Pod
metadata: {name: pending, labels: {app: failing}}
spec:
  nodeSelector: {disk: ssd, a: b}
  readinessGates: [{conditionType: example.com/ready}]
  tolerations: [{operator: Exists}, {key: a, value: b, effect: NoSchedule}]
  securityContext: {seccompProfile: {type: Localhost, localhostProfile: a.json}}
  containers:
    - name: main
      image: nginx
      securityContext: {seccompProfile: {type: Localhost, localhostProfile: b.json}}
      startupProbe: {exec: {command: [cat, /ready]}}
      livenessProbe: {grpc: {port: 9}}
      envFrom: [{configMapRef: {name: settings}, prefix: A_}, {secretRef: {name: password, optional: true}}]
      env:
        - {name: EMPTY}
        - {name: LINES, value: "a\nb 5%"}
        - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
        - {name: UID, valueFrom: {fieldRef: {fieldPath: metadata.uid}}}
        - {name: SPACE, valueFrom: {fieldRef: {fieldPath: metadata.namespace}}}
        - {name: NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
        - {name: CPU, valueFrom: {resourceFieldRef: {resource: limits.cpu}}}
        - {name: KEY, valueFrom: {secretKeyRef: {name: password, key: password}}}
        - {name: A, valueFrom: {configMapKeyRef: {name: settings, key: a2}}}
      volumeMounts: [{name: a, mountPath: /z, subPath: x}, {name: b, mountPath: /b, readOnly: true}]
  volumes:
    - {name: a, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
    - {name: b, configMap: {name: settings}}
    - {name: c, secret: {secretName: password, optional: true}}
    - {name: d, hostPath: {path: /data}}
    - {name: e, downwardAPI: {items: [{path: labels, fieldRef: {fieldPath: metadata.labels}}]}}
    - {name: f, projected: {sources: [{secret: {name: password}}]}}
    - {name: g, nfs: {server: files.test, path: /}}
---
apiVersion: v1
kind: Pod
metadata: {name: pair, labels: {app: pair}}
spec:
  initContainers: [{name: init, image: busybox, command: [echo, prepared]}]
  containers:
    - {name: main, image: busybox, command: [sh, -c], args: ["seq 12; sleep 1d"], resources: {requests: {memory: 50M}}}
    - {name: side, image: busybox, command: [sh, -c, "echo Grüße; sleep 1d"]}
---
apiVersion: v1
kind: Pod
metadata: {name: leaving, annotations: {kubectl.kubernetes.io/default-container: main}}
spec:
  terminationGracePeriodSeconds: 600
  containers: [{name: main, image: busybox, command: [sleep, 1d]}]
---
apiVersion: v1
kind: Service
metadata: {name: web, labels: {app: web}}
spec: {type: NodePort, selector: {app: web}, ports: [{name: http, port: 80, targetPort: http}, {name: b, port: 81}]}
---
apiVersion: v1
kind: Service
metadata: {name: failing}
spec: {clusterIP: None, selector: {app: failing}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: unmatched}
spec: {selector: {app: typo}, sessionAffinity: ClientIP, trafficDistribution: PreferClose, ports: [{port: 80}]}
---
apiVersion: v1
kind: Service
metadata: {name: external}
spec: {type: ExternalName, externalName: db.test}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web}
spec:
  tls: [{hosts: [shop.test], secretName: tls}]
  rules:
    - host: shop.test
      http:
        paths:
          - {path: /, pathType: Prefix, backend: {service: {name: web, port: {name: http}}}}
          - {path: /port, pathType: Prefix, backend: {service: {name: web, port: {number: 9}}}}
          - {path: /none, pathType: Exact, backend: {service: {name: none, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: db}
spec:
  podSelector: {matchLabels: {app: db}}
  ingress:
    - from: [{podSelector: {matchLabels: {app: web}}, namespaceSelector: {}}, {ipBlock: {cidr: 10.0.0.0/8, except: [10.1.0.0/16]}}]
      ports: [{port: 80}, {port: 90, endPort: 99}, {protocol: UDP}]
    - {}
  egress: [{to: [{podSelector: {}}], ports: [{port: 53, endPort: 54}]}, {}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db}
spec:
  selector: {matchLabels: {app: db}}
  template:
    metadata: {labels: {app: db}}
    spec: {containers: [{name: main, image: redis, volumeMounts: [{name: data, mountPath: /data}]}]}
  volumeClaimTemplates: [{metadata: {name: data}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: once}
spec:
  completionMode: Indexed
  completions: 2
  activeDeadlineSeconds: 100
  template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: [echo, done]}]}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: minutely}
spec:
  schedule: "* * * * *"
  startingDeadlineSeconds: 30
  jobTemplate:
    spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: busybox, command: ["false"]}]}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 5
  maxReplicas: 5
  behavior: {scaleDown: {stabilizationWindowSeconds: 30}}
  metrics:
    - {type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}
    - {type: Resource, resource: {name: memory, target: {type: AverageValue, averageValue: 100Mi}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: reader}
rules:
  - {apiGroups: [""], resources: [pods], verbs: [list, get]}
  - {apiGroups: [apps], resources: [deployments/scale, deployments], resourceNames: [web, idle], verbs: ["*"]}
  - {apiGroups: [""], resources: [pods], verbs: [watch, get]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: reader}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: reader}
subjects: [{kind: User, name: reader}]
---
apiVersion: v1
kind: Event
metadata: {name: repeated}
involvedObject: {kind: Node, name: worker-1, uid: worker-1}
source: {component: kubelet, host: worker-1}
type: Warning
reason: Repeated
message: " two\nlines "
count: 3
firstTimestamp: "2025-12-20T00:00:00Z"
lastTimestamp: "2025-12-31T20:00:00Z"
---
apiVersion: v1
kind: ConfigMap
metadata: {name: signs, namespace: kube-public, annotations: {operator: "="}}
data: {color: "\e[1m"}
---
apiVersion: v1
kind: Pod
metadata: {name: rare, namespace: kube-public}
spec:
  containers: [{name: main, image: nginx}]
  volumes: [{name: a, csi: {driver: csi.example.com}}]
