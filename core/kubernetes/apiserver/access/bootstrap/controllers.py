"""The RBAC rules of each built-in controller, limited to what it needs. A new controller needs a row here."""

from core.kubernetes.apiserver.access.bootstrap.roles import READ, Spec

PODS_OWNED: Spec = (f"{READ},create,delete,patch,update", "", "pods")


def _workload(group: str, plural: str) -> tuple[Spec, ...]:
    """Return the RBAC rules for a controller that manages the Pods of one workload resource."""
    return (
        (f"{READ},patch,update", group, plural),
        ("patch,update", group, f"{plural}/status"),
        ("update", group, f"{plural}/finalizers"),
        PODS_OWNED,
    )


CONTROLLERS: dict[str, tuple[Spec, ...]] = {
    "attachdetach-controller": (
        (READ, "", "nodes,persistentvolumeclaims,persistentvolumes,pods"),
        ("patch,update", "", "nodes/status"),
        (f"{READ},create,delete,patch", "storage.k8s.io", "csidrivers,csinodes,volumeattachments"),
    ),
    "bootstrap-signer": ((READ, "", "secrets"), (f"{READ},update", "", "configmaps")),
    "certificate-controller": (
        (f"{READ},delete", "certificates.k8s.io", "certificatesigningrequests"),
        ("update", "certificates.k8s.io", "certificatesigningrequests/approval,certificatesigningrequests/status"),
        ("approve,sign", "certificates.k8s.io", "signers"),
        ("create", "authorization.k8s.io", "subjectaccessreviews"),
    ),
    "clusterrole-aggregation-controller": (
        ("escalate,get,list,patch,update,watch", "rbac.authorization.k8s.io", "clusterroles"),
    ),
    "csi-disk-controller": (  # in a real cluster the roles that come with a driver: external-provisioner-runner and others
        (f"{READ},create,delete,patch,update", "", "persistentvolumes"),
        (READ, "", "nodes"),
        (f"{READ},patch", "", "persistentvolumeclaims"),
        ("patch,update", "", "persistentvolumeclaims/status"),
        (f"{READ},create", "storage.k8s.io", "storageclasses"),
        ("create,get", "", "configmaps"),
        (f"{READ},patch", "storage.k8s.io", "volumeattachments"),
        ("patch,update", "storage.k8s.io", "volumeattachments/status"),
    ),
    "cronjob-controller": (
        (f"{READ},update", "batch", "cronjobs"),
        ("patch,update", "batch", "cronjobs/status"),
        ("update", "batch", "cronjobs/finalizers"),
        (f"{READ},create,delete,patch,update", "batch", "jobs"),
        ("delete,list", "", "pods"),
    ),
    "daemon-set-controller": (
        *_workload("apps", "daemonsets"),
        (READ, "", "nodes"),
        ("create", "", "pods/binding"),
        (f"{READ},create,delete,patch,update", "apps", "controllerrevisions"),
    ),
    "deployment-controller": (
        (f"{READ},patch,update", "apps", "deployments"),
        ("patch,update", "apps", "deployments/status"),
        ("update", "apps", "deployments/finalizers"),
        (f"{READ},create,delete,patch,update", "apps", "replicasets"),
        (f"{READ},update", "", "pods"),
    ),
    "disruption-controller": (
        (READ, "apps", "deployments,replicasets,statefulsets"),
        (READ, "", "replicationcontrollers"),
        (READ, "policy", "poddisruptionbudgets"),
        ("patch,update", "policy", "poddisruptionbudgets/status"),
        ("patch,update", "", "pods/status"),
        ("get", "*", "*/scale"),
    ),
    "endpoint-controller": (
        (READ, "", "pods,services"),
        (f"{READ},create,delete,patch,update", "", "endpoints"),
        ("create", "", "endpoints/restricted"),
    ),
    "endpointslice-controller": (
        (READ, "", "nodes,pods,services"),
        ("update", "", "services/finalizers"),
        (f"{READ},create,delete,patch,update", "discovery.k8s.io", "endpointslices"),
    ),
    "endpointslicemirroring-controller": (
        (READ, "", "endpoints,services"),
        (f"{READ},create,delete,update", "discovery.k8s.io", "endpointslices"),
    ),
    "ephemeral-volume-controller": (
        (READ, "", "pods"),
        ("update", "", "pods/finalizers"),
        (f"{READ},create", "", "persistentvolumeclaims"),
    ),
    "expand-controller": (
        (f"{READ},patch,update", "", "persistentvolumes"),
        ("patch,update", "", "persistentvolumeclaims/status"),
    ),
    "generic-garbage-collector": ((f"{READ},delete,patch,update", "*", "*"),),
    "horizontal-pod-autoscaler": (
        (READ, "autoscaling", "horizontalpodautoscalers"),
        ("patch,update", "autoscaling", "horizontalpodautoscalers/status"),
        ("get,update", "*", "*/scale"),
        ("list", "", "pods"),
        (READ, "metrics.k8s.io", "pods"),
    ),
    "ingress-controller": (
        (READ, "networking.k8s.io", "ingresses,ingressclasses"),
        ("update", "networking.k8s.io", "ingresses/status"),
        (READ, "gateway.networking.k8s.io", "gatewayclasses,gateways,httproutes,referencegrants"),
        ("create", "gateway.networking.k8s.io", "gatewayclasses"),
        ("update", "gateway.networking.k8s.io", "gatewayclasses/status,gateways/status,httproutes/status"),
    ),
    "job-controller": _workload("batch", "jobs"),
    "namespace-controller": (
        (f"{READ},delete", "", "namespaces"),
        ("update", "", "namespaces/finalize,namespaces/status"),
        (f"{READ},delete,deletecollection", "*", "*"),
    ),
    "node-controller": (
        (f"{READ},delete,patch,update", "", "nodes"),
        ("patch,update", "", "nodes/status"),
        (f"{READ},delete,patch,update", "", "pods"),
        ("patch,update", "", "pods/status"),
        (READ, "coordination.k8s.io", "leases"),
    ),
    "persistent-volume-binder": (
        (f"{READ},create,delete,patch,update", "", "persistentvolumes"),
        ("patch,update", "", "persistentvolumeclaims/status,persistentvolumes/status"),
        (f"{READ},patch,update", "", "persistentvolumeclaims"),
        (READ, "storage.k8s.io", "storageclasses"),
        (f"{READ},create,delete", "", "pods"),
    ),
    "pod-garbage-collector": (
        (f"{READ},delete", "", "pods"),
        (READ, "", "nodes"),
        ("patch,update", "", "pods/status"),
    ),
    "pv-protection-controller": ((f"{READ},update", "", "persistentvolumes"),),
    "pvc-protection-controller": ((f"{READ},update", "", "persistentvolumeclaims"), (READ, "", "pods")),
    "replicaset-controller": _workload("apps", "replicasets"),
    "replication-controller": _workload("", "replicationcontrollers"),
    "resourcequota-controller": (
        (READ, "*", "*"),
        ("patch,update", "", "resourcequotas/status"),
    ),
    "root-ca-cert-publisher": ((f"{READ},create,update", "", "configmaps"),),
    "route-controller": ((READ, "", "nodes"), ("patch", "", "nodes/status")),
    "service-account-controller": ((f"{READ},create", "", "serviceaccounts"),),
    "service-cidrs-controller": (
        (f"{READ},patch,update", "networking.k8s.io", "servicecidrs"),
        ("patch,update", "networking.k8s.io", "servicecidrs/finalizers,servicecidrs/status"),
        (READ, "networking.k8s.io", "ipaddresses"),
    ),
    "service-controller": (
        (f"{READ},patch,update", "", "services"),
        ("patch,update", "", "services/status"),
        (READ, "", "nodes"),
    ),
    "statefulset-controller": (
        *_workload("apps", "statefulsets"),
        (f"{READ},create,delete,patch,update", "apps", "controllerrevisions"),
        (f"{READ},create,delete,update", "", "persistentvolumeclaims"),
    ),
    "taint-eviction-controller": (
        (f"{READ},delete", "", "pods"),
        ("patch,update", "", "pods/status"),
        (READ, "", "nodes"),
    ),
    "token-cleaner": ((f"{READ},delete", "", "secrets"),),
    "ttl-after-finished-controller": ((f"{READ},delete", "batch", "jobs"),),
    "ttl-controller": ((f"{READ},patch,update", "", "nodes"),),
}
