"""Records whether a node was drained when its kubelet changed its version.

The record is not among the node's files, so no command can write it. Checkpoints keep it, unlike the history.
"""

from dataclasses import replace

from core.kubernetes.apiserver.store.watchcache import WatchCache
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import Drained, KubeletStart
from core.kubernetes.runtime.systemd.records import Settings
from core.lib.kube.objects import Obj, is_deleting, key_of
from core.lib.kube.pods import is_awaited, node_of


class Upgrades:
    """Observes the stops and starts of all kubelets."""

    def __init__(self, objects: WatchCache) -> None:
        self.objects = objects

    def record_stop(self, disk: Disk) -> None:
        """After `kubeadm reset`, the Node may be deleted before the new kubelet starts. This moment then counts."""
        if node := self.objects.get("nodes", "", disk.node):
            disk.notes.put(replace(disk.note(Drained) or Drained(), at_stop=self._is_drained(node)))

    def record_start(self, disk: Disk, settings: Settings) -> None:
        """Call this before the disk gets the settings of the new process."""
        if settings.version == disk.settings.version or disk.note(KubeletStart) is None:
            return
        node = self.objects.get("nodes", "", disk.node)
        record = disk.note(Drained) or Drained()
        disk.notes.put(replace(record, at_upgrade=self._is_drained(node) if node else record.at_stop))

    def _is_drained(self, node: Obj) -> bool:
        if not node.get("spec", {}).get("unschedulable"):
            return False
        pods = (pod for pod in self.objects.all("pods") if node_of(pod) == key_of(node).name)
        return all(map(is_deleting, filter(is_awaited, pods)))
