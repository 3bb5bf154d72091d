"""Which control plane node holds which component in the `kubeadm` layout. The names alone decide.

`control-plane-1` holds `etcd-0`, `apiserver`, `scheduler` and `controller-manager`. `control-plane-2` holds `etcd-1`,
`apiserver-2`, `scheduler-2` and `controller-manager-2`, and so on.
"""

import re

ETCD, APISERVER, CONTROLLER_MANAGER, SCHEDULER = "etcd", "apiserver", "controller-manager", "scheduler"
STATIC_PODS = {
    ETCD: "etcd",
    APISERVER: "kube-apiserver",
    CONTROLLER_MANAGER: "kube-controller-manager",
    SCHEDULER: "kube-scheduler",
}
"""The name of each kind's static Pod, container and manifest."""

ROLE_LABEL = "node-role.kubernetes.io/control-plane"
API_ADDRESS = "172.19.0.10"  # of the load balancer in front of the API servers
API_ENDPOINT = f"{API_ADDRESS}:6443"

KUBE_PROXY = "kube-proxy"
CONTROLLER_PREFIX = "controller/"  # of the fault target of one controller, such as `controller/job`
RENEW_DEADLINE = 10.0  # seconds; --leader-elect-renew-deadline

CONFIGURATION = "configuration"  # in the settings of an API server (`core.kubernetes.apiserver.configuration`)
ADMISSION, CLIENT_ERROR, REJECTED_BY_KUBELETS = "admission", "client_error", "is_rejected_by_kubelets"
CLIENT_ERROR_SINCE = "client_error_since"  # connections that were opened earlier keep working
ETCD_MEMBER = "etcd_member"  # if it is not the member on the API server's own node; empty without a connection
DISABLED_LOOPS, TERMINATED_PODS_MAX = "disabled_loops", "terminated_pods_max"
"""Keys of the settings that the programs of the API server and of the controller manager declare."""
UNAUTHORIZED, CURRENT_TIME = "Unauthorized", "@now@"
"""A client error is `UNAUTHORIZED`, or the message of an x509 error in which `CURRENT_TIME` stands for the time."""

_NODE = re.compile(r"control-plane-([1-9]\d?)")
_MEMBER = re.compile(r"etcd-(0|[1-9]\d?)")
_PROCESS = re.compile(r"(?:apiserver|controller-manager|scheduler)(?:-([1-9]\d?))?")


def node_name(number: int) -> str:
    """Return the name of a control plane node. Numbers start at 1."""
    return f"control-plane-{number}"


def number_of(node: str) -> int:
    """Return the number of a control plane node, or 0 for any other node."""
    return int(match[1]) if (match := _NODE.fullmatch(node)) else 0


def is_control_plane(node: str) -> bool:
    """Return whether `node` is the name of a control plane node."""
    return number_of(node) > 0


def address_of(node: str) -> str:
    """Return the IP address of a control plane node: 172.19.0.11 for the first."""
    return f"172.19.0.{10 + number_of(node)}"


def node_at(host: str) -> str:
    """Return the control plane node that has this address or name, whether or not it exists, or nothing."""
    nodes = (node_name(number) for number in range(1, 100))
    return next((node for node in nodes if host in (node, address_of(node))), "")


def target_on(kind: str, node: str) -> str:
    """Return the fault target of the component of this kind on a control plane node, such as `etcd-1` or `scheduler-2`."""
    number = number_of(node)
    if kind == KUBE_PROXY:
        return f"{kind}/{node}"
    if kind == ETCD:
        return f"{ETCD}-{number - 1}"
    return kind if number == 1 else f"{kind}-{number}"


def with_static_pods(target: str) -> list[str]:
    """Return `target`, and for the machine of a control plane node also the components in its static Pods."""
    kind, _, node = target.partition("/")
    return [target, *(target_on(each, node) for each in STATIC_PODS if kind == "node" and is_control_plane(node))]


def member_on(target: str) -> str:
    """Return the etcd member on the machine `node/NAME`, or "" if that is no control plane node."""
    return next((each for each in with_static_pods(target)[1:] if kind_of(each) == ETCD), "")


def node_of(target: str) -> str:
    """Return the control plane node that holds `target`, or "" if `target` does not run in a static Pod."""
    if match := _MEMBER.fullmatch(target):
        return node_name(int(match[1]) + 1)
    return node_name(int(match[1] or 1)) if (match := _PROCESS.fullmatch(target)) else ""


def kind_of(target: str) -> str:
    """Return `target` without its number: `scheduler` for `scheduler-2`."""
    kind, _, number = target.rpartition("-")
    return kind if number.isdigit() else target
