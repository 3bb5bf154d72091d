# An application with every kind of reference. `<kind|right|wrong>` marks a value with which a test breaks that kind.
apiVersion: v1
kind: ConfigMap
metadata:
  name: settings
  annotations: {meta.helm.sh/release-name: <release|site|gone>}
data: {GREETING: hello, COLOR: blue, SHARED: public}
---
apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {SHARED: hunter2, tls.crt: hunter2, tls.key: hunter2}
---
apiVersion: v1
kind: Secret
metadata: {name: sh.helm.release.v1.site.v1, labels: {owner: helm, name: site}}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: web}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: web}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: <role|view|veiw>}
subjects: [{kind: ServiceAccount, name: <subject|web|wbe>}]
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: team}
spec: {hard: {pods: "<quota|9|1>", <quota|secrets|limits.memory>: 9G}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: manual
  hostPath: {path: /srv/disk}
  nodeAffinity:
    required:
      nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/os, operator: In, values: [<volume-node|linux|plan9>]}]}]
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: data}
spec:
  accessModes: [<volume|ReadWriteOnce|ReadWriteMany>]
  storageClassName: <storage-class|manual|fast>
  resources: {requests: {storage: <volume|1Gi|5Gi>}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: web}
spec:
  replicas: 2
  selector: {matchLabels: {app: web}}
  template:
    metadata: {labels: {app: web}}
    spec:
      serviceAccountName: <service-account|web|wbe>
      imagePullSecrets: [{name: <pull-secret|login|logni>}]
      nodeSelector: {kubernetes.io/os: <node-affinity|linux|plan9>}
      tolerations: [{key: <toleration|team|taem>, operator: Exists}]
      affinity:
        podAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: kubernetes.io/os, labelSelector: {matchLabels: {app: <pod-affinity|web|cache>}}}
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - {topologyKey: <pod-affinity|kubernetes.io/hostname|kubernetes.io/os>, labelSelector: {matchLabels: {app: web}}}
      containers:
        - name: web
          image: nginx:1.27
          ports: [{name: http, containerPort: 80}]
          resources: {requests: {cpu: <request|100m|99500m>}}
          readinessProbe: {tcpSocket: {port: <probe|80|8081>}, periodSeconds: 2}
          livenessProbe: {httpGet: {port: <probe|http|htpp>}}
          envFrom:
            - {prefix: A_, configMapRef: {name: <variable|settings|setings>}}
            - {prefix: B_, configMapRef: {name: settings}}
            - {prefix: B_, secretRef: {name: login}}
          env:
            - {name: GREETING, valueFrom: {configMapKeyRef: {name: settings, key: <variable|GREETING|GRETING>}}}
            - {name: B_COLOR, value: literal}
          volumeMounts:
            - {name: config, mountPath: /config}
            - {name: config, mountPath: /greeting, subPath: <mount|GREETING|GRETING>}
            - {name: both, mountPath: /both}
            - {name: data, mountPath: /data}
      volumes:
        - {name: config, configMap: {name: <mount|settings|setings>}}
        - name: both
          projected:
            sources:
              - configMap: {name: settings, items: [{key: <mount|GREETING|GRUSS>, path: text/greeting}]}
              - secret: {name: login}
        - {name: data, persistentVolumeClaim: {claimName: <claim|data|dtaa>}}
---
apiVersion: v1
kind: Service
metadata: {name: web}
spec:
  selector: {app: <selector|web|wbe>}
  ports:
    - {name: a, port: 80, targetPort: <target-port|80|8080>, protocol: <target-port|TCP|UDP>}
    - {name: b, port: 81, targetPort: <target-port|http|htpp>}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: site}
spec:
  ingressClassName: <class|nginx|traefik>
  tls: [{secretName: <tls|login|logni>}]
  defaultBackend: {service: {name: <backend|web|wbe>, port: {number: <backend|80|8080>}}}
---
apiVersion: gateway.networking.k8s.io/v1
kind: Gateway
metadata: {name: public}
spec:
  gatewayClassName: <class|simulated|istio>
  listeners: [{name: https, port: 443, protocol: HTTPS, tls: {certificateRefs: [{name: <tls|login|lgoin>}]}}]
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: {name: site}
spec:
  parentRefs: [{name: <parent|public|private>, sectionName: <parent|https|sectionless>}]
  rules: [{backendRefs: [{name: web, port: <backend|80|8082>}]}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web}
spec:
  podSelector: {matchLabels: {app: <policy-selector|web|wbe>}}
  ingress: [{from: [{podSelector: {matchLabels: {app: <policy-peer|web|wbe>}}}]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {minAvailable: 1, selector: {matchLabels: {app: <budget-selector|web|wbe>}}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: <scale-target|web|wbe>}
  minReplicas: 2
  maxReplicas: 2
  metrics: [{type: Resource, resource: {name: <metric|cpu|memory>, target: {type: Utilization, averageUtilization: 50}}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: limit}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [podtemplates]}]
  validations: [{expression: "true"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: limit}
spec: {policyName: <admission-policy|limit|limits>, validationActions: [Deny]}
---
apiVersion: v1
kind: Service
metadata: {name: peers, namespace: kube-public}
spec: {clusterIP: None, selector: {role: peer}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: peer, namespace: kube-public}
spec:
  serviceName: <service-name|peers|pears>
  selector: {matchLabels: {role: peer}}
  template:
    metadata: {labels: {role: peer}}
    spec: {containers: [{name: peer, image: "nginx:1.27"}], tolerations: [{operator: Exists}]}
