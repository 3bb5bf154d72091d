# A kind's short name → a manifest. NAME is the object's name, TEMPLATE is the Pod template, and <x|y> chooses at random.
template: >-
  {metadata: {labels: {app: NAME<||, tier: web>}}, spec: {RESTART
  <||||||serviceAccountName: missing,|priorityClassName: missing,|nodeSelector: {disk: ssd},|volumes: [{name: v, emptyDir: {}}],>
  containers: [{name: nginx, image: "nginx:<1.27|1.28>"<||, ports: [{name: http, containerPort: 80}]>
  <||, env: [{name: A, value: "1"}]|, env: [{name: B, value: "2"}, {name: A, value: "3"}]|, resources: {limits: {cpu: 0.1}}>}]}}
kinds:
  cm: '{apiVersion: v1, kind: ConfigMap, data: {a: "<1|2|3>"<|, b: x>}<||||, immutable: true>}'
  secret: '{apiVersion: v1, kind: Secret, <stringData: {a: one}|data: {a: dHdv}|data: {b: dHdv}><||||, type: kubernetes.io/tls>}'
  sa: '{apiVersion: v1, kind: ServiceAccount<|, automountServiceAccountToken: false|, imagePullSecrets: [{name: a}]>}'
  pod: '{apiVersion: v1, kind: Pod, spec: {containers: [{name: nginx, image: "nginx:<1.27|1.28>"<|||, args: [a]>}]}}'
  svc: >-
    {apiVersion: v1, kind: Service, spec: {<selector: {app: a},|selector: {app: b},|selector: {app: NAME},|>
    <|||type: NodePort,|clusterIP: None,> ports: [{port: <80|80|8080><||, targetPort: http|, name: web>}]}}
  pvc: '{apiVersion: v1, kind: PersistentVolumeClaim, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: <1|2>Gi}}}}'
  quota: '{apiVersion: v1, kind: ResourceQuota, spec: {hard: {<configmaps|secrets|services|services.nodeports>: "<1|2>"}}}'
  limits: '{apiVersion: v1, kind: LimitRange, spec: {limits: [{type: Container, <default|defaultRequest|max>: {memory: 64Mi}}]}}'
  deploy: >-
    {apiVersion: apps/v1, kind: Deployment, spec: {<|replicas: 2,|replicas: 3,> <|||strategy: {type: Recreate},|revisionHistoryLimit: 1,>
    selector: {matchLabels: {app: NAME}}, template: TEMPLATE}}
  rs: '{apiVersion: apps/v1, kind: ReplicaSet, spec: {replicas: <1|2>, selector: {matchLabels: {app: NAME}}, template: TEMPLATE}}'
  sts: >-
    {apiVersion: apps/v1, kind: StatefulSet, spec: {replicas: <1|2>, serviceName: NAME, <|||podManagementPolicy: Parallel,>
    selector: {matchLabels: {app: NAME}}, template: TEMPLATE}}
  ds: '{apiVersion: apps/v1, kind: DaemonSet, spec: {<|||updateStrategy: {type: OnDelete},> selector: {matchLabels: {app: NAME}}, template: TEMPLATE}}'
  job: '{apiVersion: batch/v1, kind: Job, spec: {<|completions: 2,|parallelism: 2,|suspend: true,> template: TEMPLATE}}'
  cj: '{apiVersion: batch/v1, kind: CronJob, spec: {schedule: "0 <0|1> 29 2 *", jobTemplate: {spec: {template: TEMPLATE}}}}'
  pdb: >-
    {apiVersion: policy/v1, kind: PodDisruptionBudget,
    spec: {<minAvailable|maxUnavailable>: <1|50%>, selector: {matchLabels: {app: <a|b>}}}}
  netpol: >-
    {apiVersion: networking.k8s.io/v1, kind: NetworkPolicy,
    spec: {podSelector: {<|matchLabels: {app: a}>}<|, ingress: [{from: [{podSelector: {}}]}]|, egress: [{ports: [{port: 53}]}]>}}
  ing: >-
    {apiVersion: networking.k8s.io/v1, kind: Ingress, spec: {rules: [{host: <a|b>.example,
    http: {paths: [{path: /, pathType: <Prefix|Exact>, backend: {service: {name: a, port: {number: 80}}}}]}}]}}
  role: '{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{apiGroups: [""], resources: [pods], verbs: [<get|list>]}]}'
  rolebinding: >-
    {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding,
    roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: <a|b>}, subjects: [{kind: <User|ServiceAccount>, name: a}]}
