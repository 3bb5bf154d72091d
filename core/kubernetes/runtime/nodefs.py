"""The files that a node starts with. A `hostPath` volume mounts a part of them."""

from functools import cache, lru_cache
from hashlib import sha256

from core.kubernetes.runtime.systemd.records import CONTAINERD, KUBELET, MANAGED_ENDPOINT, SOCKET, WANTS
from core.lib.kube.node_addresses import internal_ip
from core.lib.kube.wellknown import NODE_RESOLV_CONF
from core.lib.kubeadm import containerd, files, kubeconfig, paths, pki
from core.linux.kernel.inodes import (
    DEVICE,
    DIRECTORY,
    EXECUTABLE,
    FILE,
    PLAIN_DIRECTORY,
    SYMLINK,
    Inode,
    Tree,
    with_parents,
)

CONTAINERD_CONFIG = "/etc/containerd/config.toml"
MANAGED_TOKEN = "simulated-token-of-a-managed-node"
MANAGED_SINCE = 1_735_689_600.0  # 2025-01-01, from when the certificate authority of a managed cluster is valid
OS_RELEASE = (
    'PRETTY_NAME="Debian GNU/Linux 13 (trixie)"\nNAME="Debian GNU/Linux"\nVERSION_ID="13"\nVERSION="13 (trixie)"\n'
    "VERSION_CODENAME=trixie\nID=debian\n"
)
CNI_CONFIG = """\
{
  "cniVersion": "1.0.0",
  "name": "cluster-viz",
  "plugins": [{"type": "ptp", "ipam": {"type": "host-local"}}, {"type": "portmap"}]
}
"""
SERVICE = """\
[Unit]
Description={description}
After=network-online.target

[Service]
ExecStart=/usr/bin/{unit}
Restart=always
RestartSec={seconds}

[Install]
WantedBy=multi-user.target
"""
SERVICES = {KUBELET: ("kubelet: The Kubernetes Node Agent", 10), CONTAINERD: ("containerd container runtime", 5)}
README = "cluster-viz: a simulated node has only a few files. To read the logs of its daemons, use journalctl.\n"
DIRECTORIES = (
    *("/boot", "/etc/cni/net.d", "/etc/kubernetes/manifests", "/etc/ssl/certs", "/home", "/media", "/mnt"),
    *("/opt/cni/bin", "/proc", "/srv", "/sys/fs/bpf", "/sys/fs/cgroup", "/usr/bin", "/usr/lib/modules"),
    *("/var/lib/containerd", "/var/lib/kubelet/device-plugins", "/var/lib/kubelet/plugins"),
    *("/var/lib/kubelet/plugins_registry", "/var/lib/kubelet/pods", "/var/log/containers", "/var/log/pods"),
)
LINKS = {"/bin": "usr/bin", "/lib": "usr/lib", "/var/run": "/run"}


def node_files(node: str) -> Tree:
    """Return a new copy of a node's files."""
    return dict(initial_tree(node))


def with_unit_files(tree: Tree) -> Tree:
    """Return the files of a node from before its units read their configuration, with that configuration."""
    needed = with_parents(_unit_files())
    return tree | {path: new for path, new in needed.items() if path not in tree or tree[path].kind != DIRECTORY}


@lru_cache(maxsize=64)
def initial_tree(node: str) -> Tree:
    """Return a node's files, shared with other callers. Do not change them."""
    address = internal_ip(node)
    texts = {
        "/etc/hostname": f"{node}\n",
        "/etc/hosts": f"127.0.0.1\tlocalhost\n{address}\t{node}\n",
        "/etc/machine-id": f"{sha256(node.encode()).hexdigest()[:32]}\n",
    }
    return _common_tree() | {path: Inode(FILE, text) for path, text in texts.items()}


def executable_of(unit: str) -> str:
    """Return the content of a unit's executable file."""
    return f"{EXECUTABLE}node/{unit}"


@cache
def managed_authority() -> str:
    """Return the CA certificate on the nodes of the `managed` layout."""
    return pki.new_authority("kubernetes", "managed", MANAGED_SINCE).certificate


@cache
def _common_tree() -> Tree:
    texts = {
        "/etc/localtime": "TZif2",
        "/etc/os-release": OS_RELEASE,
        "/etc/passwd": "root:x:0:0:root:/root:/bin/bash\nnobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin\n",
        "/etc/resolv.conf": NODE_RESOLV_CONF,
        "/run/systemd/resolve/resolv.conf": NODE_RESOLV_CONF,
        "/var/log/README": README,
    }
    tree = {path: Inode(FILE, text) for path, text in texts.items()}
    tree |= {path: Inode(SYMLINK, target, 0o777) for path, target in LINKS.items()}
    tree |= {f"/dev/{name}": Inode(DEVICE, name, 0o666) for name in ("null", "zero", "urandom")}
    tree |= dict.fromkeys(DIRECTORIES, PLAIN_DIRECTORY)
    tree |= dict.fromkeys(("/tmp", "/var/tmp"), Inode(DIRECTORY, mode=0o1777))
    tree["/root"] = Inode(DIRECTORY, mode=0o700)
    tree["/etc/shadow"] = Inode(FILE, "root:*:20000:0:99999:7:::\n", 0o640)
    tree[SOCKET] = Inode(FILE, mode=0o660)  # the kernel has no Unix sockets; this passes the `hostPath` type Socket
    return with_parents(tree | _unit_files())


@cache
def _unit_files() -> Tree:
    """Return what the kubelet and containerd need. In the `kubeadm` layout, kubeadm's files replace the credentials."""
    texts = {
        "/etc/cni/net.d/10-cluster-viz.conflist": CNI_CONFIG,
        CONTAINERD_CONFIG: containerd.CONFIG,
        paths.CA: managed_authority(),
        paths.KUBELET_CONFIG: files.KUBELET_CONFIG,
        paths.KUBELET_DEFAULTS: "KUBELET_EXTRA_ARGS=\n",
        paths.KUBELET_DROP_IN: files.DROP_IN,
    }
    tree = {path: Inode(FILE, text) for path, text in texts.items()}
    config = kubeconfig.build(f"https://{MANAGED_ENDPOINT}", managed_authority(), "kubelet", {"token": MANAGED_TOKEN})
    tree[paths.KUBELET_CONF] = Inode(FILE, config, 0o600)
    for unit, (description, seconds) in SERVICES.items():
        path = f"/usr/lib/systemd/system/{unit}.service"
        tree[path] = Inode(FILE, SERVICE.format(description=description, unit=unit, seconds=seconds))
        tree[f"{WANTS}/{unit}.service"] = Inode(SYMLINK, path, 0o777)
        tree[f"/usr/bin/{unit}"] = Inode(FILE, executable_of(unit), 0o755)
    return tree
