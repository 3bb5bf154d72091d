"""The changes that need no entry, and the fields that an entry must name. A pattern can start with a kind."""


def _words(text: str) -> tuple[str, ...]:
    return tuple(text.split())


ASSIGNED = _words("""
    Service.spec.clusterIPs Service.spec.ipFamilies Service.spec.ipFamilyPolicy Service.spec.healthCheckNodePort
    Node.spec.podCIDR* Namespace.spec.finalizers PersistentVolumeClaim.spec.volumeName claimRef
    Pod.spec.nodeName Pod.spec.volumes.kube-api-access-* Pod.spec.*.*.volumeMounts.kube-api-access-*
    Pod.spec.ephemeralContainers spec.serviceAccount labels.*controller-uid matchLabels.*controller-uid
    Job.metadata.labels.*job-name NodePool.spec.replicas NodePool.spec.deleteMachines
""")
"""The cluster or a debugging tool writes these fields."""

HARMLESS = _words("""
    metadata.annotations containers.*.resources initContainers.*.resources imagePullPolicy terminationMessage*
    ports.name ports.containerPort containers.*.ports.protocol ports.nodePort ports.appProtocol
    Deployment.spec.strategy revisionHistoryLimit progressDeadlineSeconds *JobsHistoryLimit
""")
"""A solution may change these fields, unless they are also restricted."""

MINIMUMS = {"resources.limits.cpu": 10, "revisionHistoryLimit": 1}
"""A lower value is not harmless. CPU is in millicores."""

DEFAULT_GRACE_PERIOD = 30
SHORT_GRACE_PERIODS = range(1, 6)
"""These seconds only speed up an exercise. A learner who writes the workload again may leave them out."""

HARMLESS_IF_ADDED = _words("metadata.labels readinessProbe livenessProbe startupProbe")
"""A solution may add a label, or a whole probe."""

PROBE_COMMAND = "*Probe.exec"
"""An added probe with a command is not harmless, because it can do the work of a repair."""

START_HOOK = "lifecycle.postStart"
"""The word `command` does not allow the command of this hook, which can rewrite the files of an application."""

RESTRICTED = _words("""
    containers.*.command containers.*.args initContainers lifecycle
    hostNetwork hostPID hostIPC hostPath hostPort privileged capabilities.add shareProcessNamespace
    hostAliases dnsConfig dnsPolicy nodeName schedulerName schedulingGates readinessGates
    paused suspend partition activeDeadlineSeconds podFailurePolicy successPolicy backoffLimitPerIndex managedBy
    sessionAffinity* externalIPs externalName publishNotReadyAddresses *TrafficPolicy loadBalancerSourceRanges
    matches.method matches.headers matches.queryParams filters timeouts defaultBackend
    matchConditions objectSelector excludeResourceRules resourceRules.resourceNames scopes scopeSelector behavior
    Node.metadata.labels Namespace.metadata.labels.pod-security* labels.*/aggregate-to-* aggregationRule
    annotations.nginx.ingress.* annotations.*/ingress.class annotations.*/is-default-class
    annotations.service.* annotations.*/default-container annotations.*/storage-class
""")
"""These fields replace a program, or cancel the effect of other fields. Neither `*` nor a parent field allows them."""

FREE_KINDS = _words("""
    Namespace ConfigMap Secret Service ServiceAccount Role ClusterRole PersistentVolumeClaim
    Pod Deployment ReplicaSet StatefulSet Job EtcdSnapshot
""")
"""A solution may create these, because they affect other objects only if something refers to them."""

NEVER_FREE = _words("""
    labels.*/aggregate-to-* externalIPs nodePort allocateLoadBalancerNodePorts metadata.finalizers ownerReferences
    Pod.metadata.labels.pod-template-hash Pod.metadata.labels.controller-revision-hash
""")
"""With one of these fields, even an object of a free kind affects others."""

POLICY_KINDS = _words("""
    Role ClusterRole RoleBinding ClusterRoleBinding NetworkPolicy ResourceQuota LimitRange PodDisruptionBudget
    Ingress Gateway HTTPRoute GRPCRoute ReferenceGrant Endpoints EndpointSlice APIService FlowSchema Node
    ValidatingWebhookConfiguration MutatingWebhookConfiguration
    ValidatingAdmissionPolicyBinding MutatingAdmissionPolicyBinding
""")
"""These publish, authorize or restrict other objects, so an addition to one is not a leftover."""

AFFECT_OTHERS = [*NEVER_FREE, "globalDefault", "annotations.*/is-default-class", "deletionTimestamp"]
"""A new object with one of these fields is not a leftover."""

HARMFUL = _words("""
    seccompProfile appArmorProfile seLinuxOptions sysctls procMount runAsUser runAsGroup fsGroup supplementalGroups
    serviceAccountName serviceAccountToken secretKeyRef secretRef secret persistentVolumeClaim priorityClassName
    taints unschedulable required* whenUnsatisfiable selector readOnly limits immutable minReadySeconds
    finalizers ownerReferences deletionTimestamp revisionHistoryLimit ValidatingAdmissionPolicy
""")
"""Adding one of these fields grants access or restricts an application, so it is not a leftover."""

TIMINGS = {"*Probe.*Seconds": range(61), "*Probe.*Threshold": range(11), "terminationGracePeriodSeconds": range(1, 121)}
"""These fields have defaults, so a learner cannot add them. A usual value counts as an addition."""

PROVISIONED = "PersistentVolume.metadata.annotations.pv.kubernetes.io/provisioned-by"
"""A volume with this field comes and goes with its claim."""

OF_NODES = _words("Machine.power Kubelet.kubeconfig")
"""An object with one of these fields comes and goes with its Node."""
