"""Where kubeadm, the kubelet and the package manager keep their files on a node."""

KUBERNETES = "/etc/kubernetes"
MANIFESTS = f"{KUBERNETES}/manifests"
PKI = f"{KUBERNETES}/pki"
CA = f"{PKI}/ca.crt"
ADMIN_CONF = f"{KUBERNETES}/admin.conf"
KUBELET_CONF = f"{KUBERNETES}/kubelet.conf"
BOOTSTRAP_CONF = f"{KUBERNETES}/bootstrap-kubelet.conf"
ROOT_KUBECONFIG = "/root/.kube/config"

ETCD_DATA = "/var/lib/etcd"

KUBELET_DIR = "/var/lib/kubelet"
KUBELET_CONFIG = f"{KUBELET_DIR}/config.yaml"
KUBELET_FLAGS = f"{KUBELET_DIR}/kubeadm-flags.env"
KUBELET_CLIENT = f"{KUBELET_DIR}/pki/kubelet-client-current.pem"
KUBELET_DROP_IN = "/usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf"
KUBELET_DEFAULTS = "/etc/default/kubelet"
CRI_SOCKET = "unix:///var/run/containerd/containerd.sock"

DPKG_STATUS = "/var/lib/dpkg/status"
APT_SOURCE = "/etc/apt/sources.list.d/kubernetes.list"
APT_LIST = "/var/lib/apt/lists/kubernetes_Packages"


def manifest(component: str) -> str:
    """Return the path of a component's static Pod manifest."""
    return f"{MANIFESTS}/{component}.yaml"
