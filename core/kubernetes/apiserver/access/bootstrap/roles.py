"""The default RBAC roles and bindings for users and for the control plane.

A rule is a `Spec` of three comma-separated lists: verbs, API groups and resources.
"""

from core.lib.kube.consumption import METRICS
from core.lib.kube.requests import AUTHENTICATED, MASTERS, NODES, SERVICE_ACCOUNTS, UNAUTHENTICATED, component
from core.lib.kube.wellknown import NODE_BOOTSTRAPPER, NODE_PROXIER

NODE_ROLE = "system:node"
READ = "get,list,watch"
CHANGE = "create,delete,deletecollection,patch,update"
EVENTS = ("create,patch,update", ",events.k8s.io", "events")

Spec = tuple[str, str, str]  # verbs, API groups, resources: each separated by commas

WORKLOADS = "deployments,deployments/scale,replicasets,replicasets/scale,statefulsets,statefulsets/scale,daemonsets"
NAMESPACED = (
    "configmaps,endpoints,persistentvolumeclaims,pods,replicationcontrollers,replicationcontrollers/scale,"
    "serviceaccounts,services"
)

EDIT: tuple[Spec, ...] = (
    (READ, "", "pods/attach,pods/exec,pods/portforward,pods/proxy,secrets,services/proxy"),
    ("impersonate", "", "serviceaccounts"),
    (CHANGE, "", f"{NAMESPACED},pods/attach,pods/exec,pods/portforward,pods/proxy,secrets,services/proxy"),
    ("create", "", "pods/eviction,serviceaccounts/token"),
    ("create,patch,update", "", "events"),
    (CHANGE, "apps", WORKLOADS),
    (CHANGE, "batch", "cronjobs,jobs"),
    (CHANGE, "autoscaling", "horizontalpodautoscalers"),
    (CHANGE, "policy", "poddisruptionbudgets"),
    (CHANGE, "networking.k8s.io", "ingresses,networkpolicies"),
    (f"{READ},{CHANGE}", "coordination.k8s.io", "leases"),
)
VIEW: tuple[Spec, ...] = (
    (READ, "", f"{NAMESPACED},persistentvolumeclaims/status,pods/log,pods/status,services/status"),
    (READ, "", "events,limitranges,namespaces,namespaces/status,resourcequotas,resourcequotas/status"),
    (
        READ,
        "apps",
        f"controllerrevisions,{WORKLOADS},deployments/status,replicasets/status,statefulsets/status,daemonsets/status",
    ),
    (READ, "batch", "cronjobs,cronjobs/status,jobs,jobs/status"),
    (READ, "autoscaling", "horizontalpodautoscalers,horizontalpodautoscalers/status"),
    (READ, "policy", "poddisruptionbudgets,poddisruptionbudgets/status"),
    (READ, "networking.k8s.io", "ingresses,ingresses/status,networkpolicies"),
    (READ, "discovery.k8s.io", "endpointslices"),
)
ADMIN: tuple[Spec, ...] = (
    ("create", "authorization.k8s.io", "localsubjectaccessreviews"),
    (f"{READ},{CHANGE}", "rbac.authorization.k8s.io", "rolebindings,roles"),
)

ROLES: dict[str, tuple[Spec, ...]] = {
    "cluster-admin": (("*", "*", "*"),),
    "system:aggregate-to-admin": ADMIN,
    "system:aggregate-to-edit": EDIT,
    "system:aggregate-to-view": VIEW,
    "system:aggregated-metrics-reader": ((READ, METRICS, "nodes,pods"),),  # metrics-server's
    "system:basic-user": (
        ("create", "authorization.k8s.io", "selfsubjectaccessreviews,selfsubjectrulesreviews"),
        ("create", "authentication.k8s.io", "selfsubjectreviews"),
    ),
    "system:discovery": (),
    "system:public-info-viewer": (),
    "system:monitoring": (),
    "system:service-account-issuer-discovery": (),
    "system:kube-controller-manager": (
        EVENTS,
        (f"{READ},create,update,patch", "coordination.k8s.io", "leases"),
        ("create,delete,get,update", "", "secrets,serviceaccounts"),
        ("create", "", "serviceaccounts/token"),
        ("create", "authentication.k8s.io", "tokenreviews"),
        ("create", "authorization.k8s.io", "subjectaccessreviews"),
        ("list,watch", "*", "*"),
    ),
    "system:kube-scheduler": (
        EVENTS,
        (f"{READ},create,update,patch", "coordination.k8s.io", "leases"),
        (READ, "", "namespaces,nodes,persistentvolumeclaims,persistentvolumes,replicationcontrollers,services"),
        (f"{READ},delete", "", "pods"),
        ("create", "", "bindings,pods/binding"),
        ("patch,update", "", "pods/status"),
        (READ, "apps", "replicasets,statefulsets"),
        (READ, "policy", "poddisruptionbudgets"),
        (READ, "storage.k8s.io", "csidrivers,csinodes,csistoragecapacities,storageclasses,volumeattachments"),
        ("patch,update", "", "persistentvolumeclaims,persistentvolumes"),
        (READ, "scheduling.k8s.io", "priorityclasses"),
    ),
    NODE_ROLE: (
        EVENTS,
        ("create", "authentication.k8s.io", "tokenreviews"),
        ("create", "authorization.k8s.io", "localsubjectaccessreviews,subjectaccessreviews"),
        (f"{READ},create", "certificates.k8s.io", "certificatesigningrequests"),
        (READ, "", "configmaps,secrets,services"),
        ("get", "", "endpoints,persistentvolumeclaims,persistentvolumes,serviceaccounts"),
        (f"{READ},create,patch,update", "", "nodes"),
        ("patch,update", "", "nodes/status,pods/status"),
        ("get,patch,update", "", "persistentvolumeclaims/status"),
        (f"{READ},create,delete", "", "pods"),
        ("create", "", "pods/eviction,serviceaccounts/token"),
        ("create,delete,get,patch,update", "coordination.k8s.io", "leases"),
        (READ, "storage.k8s.io", "csidrivers"),
        ("create,delete,get,patch,update", "storage.k8s.io", "csinodes"),
        ("get", "storage.k8s.io", "volumeattachments"),
        (READ, "node.k8s.io", "runtimeclasses"),
    ),
    "system:certificates.k8s.io:certificatesigningrequests:nodeclient": (
        ("create", "certificates.k8s.io", "certificatesigningrequests/nodeclient"),
    ),
    "system:certificates.k8s.io:certificatesigningrequests:selfnodeclient": (
        ("create", "certificates.k8s.io", "certificatesigningrequests/selfnodeclient"),
    ),
    NODE_BOOTSTRAPPER: ((f"{READ},create", "certificates.k8s.io", "certificatesigningrequests"),),
    NODE_PROXIER: (
        EVENTS,
        (READ, "", "endpoints,nodes,services"),
        (READ, "discovery.k8s.io", "endpointslices"),
    ),
}

PATHS: dict[str, tuple[str, ...]] = {
    # role → the paths it may get
    "cluster-admin": ("*",),
    "system:discovery": (
        *("/api", "/api/*", "/apis", "/apis/*", "/healthz", "/livez", "/openapi", "/openapi/*", "/readyz"),
        *("/version", "/version/"),
    ),
    "system:public-info-viewer": ("/healthz", "/livez", "/readyz", "/version", "/version/"),
    "system:monitoring": (
        *("/healthz", "/healthz/*", "/livez", "/livez/*", "/metrics", "/metrics/slis", "/readyz", "/readyz/*"),
        *("/flagz", "/statusz"),
    ),
    "system:service-account-issuer-discovery": (
        *("/.well-known/openid-configuration", "/.well-known/openid-configuration/", "/openid/v1/jwks"),
        "/openid/v1/jwks/",
    ),
}

AGGREGATED = {
    # role → label of the roles it adds up
    "admin": "rbac.authorization.k8s.io/aggregate-to-admin",
    "edit": "rbac.authorization.k8s.io/aggregate-to-edit",
    "view": "rbac.authorization.k8s.io/aggregate-to-view",
}
AGGREGATES = {
    # role → the roles it is added to
    "system:aggregate-to-admin": ("admin",),
    "system:aggregate-to-edit": ("edit",),
    "system:aggregate-to-view": ("view",),
    "system:aggregated-metrics-reader": ("admin", "edit", "view"),
    "edit": ("admin",),
    "view": ("edit",),
}

BINDINGS: dict[str, tuple[tuple[str, str], ...]] = {
    # role → who has it everywhere
    "cluster-admin": (("Group", MASTERS),),
    "system:basic-user": (("Group", AUTHENTICATED),),
    "system:discovery": (("Group", AUTHENTICATED),),
    "system:public-info-viewer": (("Group", AUTHENTICATED), ("Group", UNAUTHENTICATED)),
    "system:monitoring": (("Group", "system:monitoring"),),
    "system:service-account-issuer-discovery": (("Group", SERVICE_ACCOUNTS),),
    "system:kube-controller-manager": (("User", component("kube-controller-manager").name),),
    "system:kube-scheduler": (("User", component("kube-scheduler").name),),
    NODE_ROLE: (),  # the Node authorizer grants kubelets their access
    "system:certificates.k8s.io:certificatesigningrequests:selfnodeclient": (("Group", NODES),),
    NODE_PROXIER: (("User", component("kube-proxy").name),),
}
