"""Labels and annotations that several parts of the system read, each name written once.

What only one module knows stands in that module; taints are in `taints`, users in `requests`. Reference: k8s.io/api
`core/v1/well_known_labels.go`, `annotation_key_constants.go`.
"""

HOSTNAME = "kubernetes.io/hostname"
ARCH = "kubernetes.io/arch"
OS = "kubernetes.io/os"
DISPLAY_NAME = "kubernetes.io/name"  # of a Service that `kubectl cluster-info` lists
NODE_PROXIER = "system:node-proxier"  # the ClusterRole of kube-proxy
AUTH_DELEGATOR = "system:auth-delegator"  # the ClusterRole of a server that lets the API server check its clients
ZONE, REGION = "topology.kubernetes.io/zone", "topology.kubernetes.io/region"
BETA_ARCH, BETA_OS = "beta.kubernetes.io/arch", "beta.kubernetes.io/os"
BETA_ZONE, BETA_REGION = "failure-domain.beta.kubernetes.io/zone", "failure-domain.beta.kubernetes.io/region"
ZONES, REGIONS = (ZONE, BETA_ZONE), (REGION, BETA_REGION)
"""Of a cloud's node; the second of each as it was before 1.17, which clouds still write."""
OLD_ROLE_LABEL = "node-role.kubernetes.io/master"  # replaced by `node-role.kubernetes.io/control-plane`
NAMESPACE_NAME = "kubernetes.io/metadata.name"  # of a namespace, so that selectors can name it
INGRESS_CLASS = "kubernetes.io/ingress.class"  # the annotation that `ingressClassName` replaced
SERVICE_NAME = "kubernetes.io/service-name"  # of an EndpointSlice: whose endpoints it lists
MANAGED_BY = "endpointslice.kubernetes.io/managed-by"  # and which controller writes it, if one does
SKIP_MIRROR = "endpointslice.kubernetes.io/skip-mirror"  # of Endpoints that are not to become slices

API_CLIENT, LEGACY_SIGNER = "kubernetes.io/kube-apiserver-client", "kubernetes.io/legacy-unknown"
KUBELET_CLIENT, KUBELET_SERVING = "kubernetes.io/kube-apiserver-client-kubelet", "kubernetes.io/kubelet-serving"
"""The signers of certificates that kube-controller-manager answers for."""

IP_ADDRESSES, SERVICE_CIDRS = "ipaddresses.networking.k8s.io", "servicecidrs.networking.k8s.io"
NODE_BOOTSTRAPPER = "system:node-bootstrapper"  # the ClusterRole with which a joining node requests its certificate
SERVICE_RANGE = "10.96.0.0/12"  # --service-cluster-ip-range: the ServiceCIDR that there always is

JOB_UID = ("batch.kubernetes.io/controller-uid", "controller-uid")  # the second as it was before 1.27
JOB_NAME = ("batch.kubernetes.io/job-name", "job-name")

NODE_LEASES = "kube-node-lease"  # the namespace in which each node renews its Lease

KUBERNETES, ORPHAN, FOREGROUND = "kubernetes", "orphan", "foregroundDeletion"
"""The finalizers of Kubernetes itself: of a namespace that has content, and what becomes of an object's dependents."""

TLS_SECRET, REGISTRY_SECRET = "kubernetes.io/tls", "kubernetes.io/dockerconfigjson"  # types of Secrets
TOKEN_SECRET = "kubernetes.io/service-account-token"
ACCOUNT_ANNOTATION = "kubernetes.io/service-account.name"  # of such a Secret
REGISTRY_SECRET_KEYS = {"kubernetes.io/dockercfg": ".dockercfg", REGISTRY_SECRET: ".dockerconfigjson"}  # by type
REVISION = "deployment.kubernetes.io/revision"
DESIRED_REPLICAS = "deployment.kubernetes.io/desired-replicas"
MAX_REPLICAS = "deployment.kubernetes.io/max-replicas"
LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
RESTARTED = "kubectl.kubernetes.io/restartedAt"
MIRROR = "kubernetes.io/config.mirror"  # a pod that the kubelet runs from a file, shown to the API server
CONFIG_HASH = "kubernetes.io/config.hash"  # the UID of a static Pod, which is a hash of its manifest
CONFIG_SOURCE, CONFIG_SEEN = "kubernetes.io/config.source", "kubernetes.io/config.seen"
DELETION_COST = "controller.kubernetes.io/pod-deletion-cost"
IS_DEFAULT_CLASS = "storageclass.kubernetes.io/is-default-class"

API_SERVER_ADDRESS, API_SERVER_PORT = "10.0.0.10", 6443
"""The endpoint of the Service `kubernetes`."""

NODE_RESOLV_CONF = "nameserver 172.18.0.1\n"  # the gateway of the nodes' network

PUBLIC_DOMAINS = frozenset(
    ("com", "org", "net", "edu", "gov", "info", "io", "sh", "co", "me", "de", "uk", "fr", "ch", "at", "eu", "cn", "in")
)
"""A name that ends with one of these is on the internet. Any other is taken for a mistyped name in the cluster."""


def default_labels(node: str) -> dict[str, str]:
    """Return the labels that every kubelet gives its Node."""
    return {BETA_ARCH: "amd64", BETA_OS: "linux", ARCH: "amd64", HOSTNAME: node, OS: "linux"}
