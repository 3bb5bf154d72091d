"""`kubeadm reset`: removes a node's etcd member, containers and files. The Node object stays."""

from core.lib.kubeadm import certificates, manifests, paths
from core.linux.kernel.calls import System
from core.linux.programs.kubeadm import node, preflight
from core.linux.programs.kubeadm.api import Api
from core.linux.programs.kubeadm.etcd import Etcd
from core.linux.programs.kubeadm.node import KubeadmError
from core.linux.programs.options import Options

DIRECTORIES = (paths.MANIFESTS, paths.KUBELET_DIR, paths.PKI)
FILES = (
    *(leaf.path for leaf in certificates.LEAVES.values() if leaf.is_embedded),
    paths.KUBELET_CONF,
    paths.BOOTSTRAP_CONF,
)
WARNING = "[reset] WARNING: Changes made to this host by 'kubeadm init' or 'kubeadm join' will be reverted."
LEFT_OVER = """
The reset process does not perform cleanup of CNI plugin configuration,
network filtering rules and kubeconfig files."""


def reset(system: System, options: Options) -> None:
    """Revert what `kubeadm init` or `kubeadm join` did, after asking."""
    with node.phase("preflight"):
        if "force" not in options:
            node.say(system, WARNING)
            if not node.confirm(system, "[reset] Are you sure you want to proceed? [y/N]: "):
                raise KubeadmError("aborted reset operation")
        node.say(system, "[preflight] Running pre-flight checks")
        preflight.require_root(system)
    has_etcd = bool(system.kind_of(paths.manifest(manifests.ETCD)))
    if has_etcd:
        _remove_member(system)
    node.say(system, "[reset] Stopping the kubelet service")
    node.systemctl(system, "stop", "kubelet")
    status, output = node.capture(system, "/usr/bin/crictl", "rmp", "--force", "--all")
    if status:
        node.say(system, f"[reset] Failed to remove containers: {output}", fd=2)
    if has_etcd or node.names(system, paths.ETCD_DATA):
        _empty(system, paths.ETCD_DATA)
        node.say(system, f"[reset] Deleted contents of the etcd data directory: {paths.ETCD_DATA}")
    node.say(
        system,
        f"[reset] Deleting contents of directories: [{' '.join(DIRECTORIES)}]",
        f"[reset] Deleting files: [{' '.join(FILES)}]",
    )
    for directory in DIRECTORIES:
        _empty(system, directory)
    node.remove(system, FILES)
    node.say(system, LEFT_OVER)


def _remove_member(system: System) -> None:
    try:
        etcd = Etcd.find(Api.load(system, paths.ADMIN_CONF))
        if not etcd.endpoints:
            node.say(system, "[etcd] This is the only remaining etcd member in the etcd cluster, skip removing it")
        elif member := etcd.member_on(node.machine(system)):
            etcd.run("member", "remove", member.id)
    except KubeadmError as error:
        failure = (
            f"[reset] Failed to remove etcd member: {error}, please manually remove this etcd member using etcdctl"
        )
        node.say(system, failure, fd=2)


def _empty(system: System, directory: str) -> None:
    node.remove(system, [f"{directory}/{name}" for name in node.names(system, directory)])
