"""Starts a kubelet with one more setting."""

from core.kubernetes.kubelet.startup.credentials import ApiServer
from core.kubernetes.kubelet.startup.start import start_kubelet
from core.kubernetes.runtime.node_files import FileTree, changed
from core.kubernetes.runtime.nodefs import initial_tree
from core.kubernetes.runtime.systemd.records import DEFAULT_SETTINGS
from core.kubernetes.runtime.systemd.unit_files import StartFailed
from core.lib.kubeadm import files, paths
from tests.support.kubernetes.kubelet.static_pods import NODE


def start(setting):
    """Return the log of a kubelet that has one more flag, or more lines in its file."""
    flags, text = ([setting], "") if setting.startswith("--") else ([], setting)
    tree = FileTree(changed(initial_tree(NODE), {paths.KUBELET_CONFIG: files.KUBELET_CONFIG + text}, 0))
    arguments = [f"--config={paths.KUBELET_CONFIG}", *flags]
    try:
        _, lines = start_kubelet(NODE, tree, DEFAULT_SETTINGS, arguments, ApiServer([], list), 0, True)
    except StartFailed as failure:
        lines = failure.lines
    return "\n".join(lines).replace('\\"', '"')
