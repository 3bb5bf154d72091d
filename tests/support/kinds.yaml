# One valid object of every kind that is stored, as small as it can be while something still comes of it.
apiVersion: v1
kind: Namespace
metadata: {name: whole}
---
apiVersion: v1
kind: Node
metadata: {name: visitor}
spec: {unschedulable: true}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: whole, namespace: default}
data: {key: value}
---
apiVersion: v1
kind: Secret
metadata: {name: whole, namespace: default}
---
apiVersion: v1
kind: ServiceAccount
metadata: {name: whole, namespace: default}
---
apiVersion: v1
kind: LimitRange
metadata: {name: whole, namespace: default}
spec: {limits: [{type: Container, max: {cpu: "64"}, default: {cpu: 100m}, defaultRequest: {cpu: 10m}}]}
---
apiVersion: v1
kind: ResourceQuota
metadata: {name: whole, namespace: default}
spec: {hard: {pods: "100", count/configmaps: "100"}}
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: whole}
spec:
  capacity: {storage: 1Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: whole
  hostPath: {path: /data}
---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: {name: whole, namespace: default}
spec: {accessModes: [ReadWriteOnce], storageClassName: whole, resources: {requests: {storage: 1Gi}}}
---
apiVersion: v1
kind: Pod
metadata: {name: whole, namespace: default}
spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: PodTemplate
metadata: {name: whole, namespace: default}
template:
  metadata: {labels: {app: template}}
  spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: ReplicationController
metadata: {name: whole, namespace: default}
spec:
  replicas: 1
  selector: {app: replication}
  template:
    metadata: {labels: {app: replication}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: v1
kind: Service
metadata: {name: whole, namespace: default}
spec: {type: LoadBalancer, selector: {app: deployment}, ports: [{port: 80}]}
---
apiVersion: v1
kind: Endpoints
metadata: {name: elsewhere, namespace: default}
subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]
---
apiVersion: v1
kind: Event
metadata: {name: whole.1, namespace: default}
involvedObject: {kind: Pod, namespace: default, name: whole}
type: Normal
reason: Tried
message: told by nobody
firstTimestamp: "2026-01-01T00:00:00Z"
lastTimestamp: "2026-01-01T00:00:00Z"
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingWebhookConfiguration
metadata: {name: whole}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: whole}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: whole}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [things]}]}
  mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: "Object{}"}}]
  reinvocationPolicy: Never
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: whole}
spec: {policyName: whole}
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: whole}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [example.com], apiVersions: [v1], operations: [CREATE], resources: [things]}]}
  validations: [{expression: "true"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: whole}
spec: {policyName: whole, validationActions: [Deny]}
---
apiVersion: apiregistration.k8s.io/v1
kind: APIService
metadata: {name: v1.example.org}
spec: {group: example.org, version: v1, groupPriorityMinimum: 1, versionPriority: 1, service: {namespace: default, name: whole}}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: wholes.example.com}
spec:
  group: example.com
  scope: Namespaced
  names: {plural: wholes, kind: Whole}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object}}}]
---
apiVersion: apps/v1
kind: ControllerRevision
metadata: {name: whole, namespace: default}
revision: 1
data: {spec: {template: {}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: whole, namespace: default}
spec:
  selector: {matchLabels: {app: daemon}}
  template:
    metadata: {labels: {app: daemon}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: whole, namespace: default}
spec:
  replicas: 2
  selector: {matchLabels: {app: deployment}}
  template:
    metadata: {labels: {app: deployment}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: apps/v1
kind: ReplicaSet
metadata: {name: whole, namespace: default}
spec:
  replicas: 1
  selector: {matchLabels: {app: replica}}
  template:
    metadata: {labels: {app: replica}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: whole, namespace: default}
spec:
  replicas: 1
  serviceName: whole
  selector: {matchLabels: {app: stateful}}
  template:
    metadata: {labels: {app: stateful}}
    spec: {containers: [{name: c, image: "nginx:1.27"}]}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: whole, namespace: default}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: whole}
  maxReplicas: 3
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: whole, namespace: default}
spec:
  schedule: "*/5 * * * *"
  jobTemplate:
    spec:
      template:
        spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ["true"]}]}
---
apiVersion: batch/v1
kind: Job
metadata: {name: whole, namespace: default}
spec:
  ttlSecondsAfterFinished: 3600
  template:
    spec: {restartPolicy: Never, containers: [{name: c, image: busybox, command: ["true"]}]}
---
apiVersion: certificates.k8s.io/v1
kind: CertificateSigningRequest
metadata: {name: whole}
spec:
  request: {csr}
  signerName: example.com/signer
  usages: [client auth]
---
apiVersion: coordination.k8s.io/v1
kind: Lease
metadata: {name: whole, namespace: default}
spec: {holderIdentity: nobody}
---
apiVersion: discovery.k8s.io/v1
kind: EndpointSlice
metadata: {name: elsewhere-1, namespace: default, labels: {kubernetes.io/service-name: whole}}
addressType: IPv4
endpoints: [{addresses: [192.0.2.2]}]
ports: [{port: 80}]
---
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: {name: whole}
spec: {controller: example.com/ingress}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: whole, namespace: default}
spec: {defaultBackend: {service: {name: whole, port: {number: 80}}}}
---
apiVersion: networking.k8s.io/v1
kind: IPAddress
metadata: {name: 192.0.2.7}
spec: {parentRef: {resource: services, namespace: default, name: whole}}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: whole, namespace: default}
spec: {podSelector: {}, policyTypes: [Ingress], ingress: [{}]}
---
apiVersion: networking.k8s.io/v1
kind: ServiceCIDR
metadata: {name: whole}
spec: {cidrs: [10.200.0.0/16]}
---
apiVersion: node.k8s.io/v1
kind: RuntimeClass
metadata: {name: whole}
handler: runc
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: whole, namespace: default}
spec: {minAvailable: 1, selector: {matchLabels: {app: deployment}}}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: {name: whole}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: {name: whole}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: whole}
subjects: [{kind: ServiceAccount, namespace: default, name: whole}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: whole, namespace: default}
rules: [{apiGroups: [""], resources: [pods], verbs: [get]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: whole, namespace: default}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: whole}
subjects: [{kind: ServiceAccount, namespace: default, name: whole}]
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata: {name: whole}
value: 1000
---
apiVersion: storage.k8s.io/v1
kind: CSIDriver
metadata: {name: csi.example.com}
spec: {attachRequired: false}
---
apiVersion: storage.k8s.io/v1
kind: CSINode
metadata: {name: visitor}
spec: {drivers: []}
---
apiVersion: storage.k8s.io/v1
kind: CSIStorageCapacity
metadata: {name: whole, namespace: default}
storageClassName: whole
---
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: whole}
provisioner: example.com/provisioner
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttachment
metadata: {name: whole}
spec: {attacher: csi.example.com, nodeName: visitor, source: {persistentVolumeName: whole}}
---
apiVersion: storage.k8s.io/v1
kind: VolumeAttributesClass
metadata: {name: whole}
driverName: csi.example.com
parameters: {iops: "100"}
