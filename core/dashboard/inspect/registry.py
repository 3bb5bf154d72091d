"""The panels that the inspector can open, by the word in their URL."""

from collections.abc import Callable, Mapping

from django.utils.module_loading import import_string

from core.dashboard.inspect.panel import Panel
from core.language import marked
from core.readmodel.cluster_view import ClusterView

COMMANDS = ("apply", "edit", "delete", "terminal", "moments", "chaos", "predict", "impair", "sharing")
"""Panels in which something is done."""

FILES = ("files", "secret-file")
"""Panels that show what `kubectl exec` can read."""

ONLY_NOW: Mapping[str, str] = {
    **dict.fromkeys(FILES, marked("files are shown only in the live view, because their history is not recorded")),
    "workers": marked("worker processes are shown only in the live view, because their history is not recorded"),
    "packet": marked("you can send packets only in the live view, because past iptables rules are not recorded"),
    **dict.fromkeys(
        COMMANDS, marked("you cannot make changes while viewing the past: select Live to return to the present")
    ),
    "everything": marked("this list is available only in the live view, but you can open any object in the diagram"),
}
"""Panels about what has no past, and why."""


def _lazy(path: str) -> Callable[[ClusterView, str], Panel]:
    """Return the panel function at the dotted `path`. It is imported on first use, so that an instance starts sooner."""
    return lambda view, subject: import_string(path)(view, subject)


PANELS: dict[str, Callable[[ClusterView, str], Panel]] = {
    "everything": _lazy("core.dashboard.inspect.everything.panel.everything"),
    "etcd": _lazy("core.dashboard.inspect.etcd.panel.etcd"),
    "follow": _lazy("core.dashboard.inspect.follow.panel.follow"),
    "keys": _lazy("core.dashboard.inspect.keys.panel.keys"),
    "values": _lazy("core.dashboard.inspect.keys.panel.values"),
    "member": _lazy("core.dashboard.inspect.member.panel.member"),
    "raft": _lazy("core.dashboard.inspect.raft.panel.raft"),
    "apiserver": _lazy("core.dashboard.inspect.apiserver.panel.apiserver"),
    "controllers": _lazy("core.dashboard.inspect.controller.panel.controllers"),
    "controller": _lazy("core.dashboard.inspect.controller.panel.controller"),
    "scheduler": _lazy("core.dashboard.inspect.scheduler.panel.scheduler"),
    "attempt": _lazy("core.dashboard.inspect.attempt.panel.attempt"),
    "node": _lazy("core.dashboard.inspect.node.panel.node"),
    "component": _lazy("core.dashboard.inspect.component.panel.component"),
    "pod": _lazy("core.dashboard.inspect.pod.panel.pod"),
    "container": _lazy("core.dashboard.inspect.container.panel.container"),
    "files": _lazy("core.dashboard.inspect.files.panel.files"),
    "secret-file": _lazy("core.dashboard.inspect.files.panel.secret_file"),
    "service": _lazy("core.dashboard.inspect.service.panel.service"),
    "waterfall": _lazy("core.dashboard.inspect.waterfall.waterfall"),
    "packet": _lazy("core.dashboard.inspect.packet.panel.packet"),
    "autoscaler": _lazy("core.dashboard.inspect.autoscaler.panel.autoscaler"),
    "object": _lazy("core.dashboard.inspect.object.panel.thing"),
    "versions": _lazy("core.dashboard.inspect.versions.panel.versions"),
    "claim": _lazy("core.dashboard.inspect.volume.panel.claim"),
    "volume": _lazy("core.dashboard.inspect.volume.panel.volume"),
    "storageclass": _lazy("core.dashboard.inspect.volume.panel.storageclass"),
    "attachment": _lazy("core.dashboard.inspect.volume.panel.attachment"),
    "volumes": _lazy("core.dashboard.inspect.volume.panel.volumes"),
    "workloads": _lazy("core.dashboard.inspect.workload.panel.workloads"),
    "services": _lazy("core.dashboard.inspect.service.panel.services"),
    "workers": _lazy("core.dashboard.inspect.workers.panel.workers"),
    "moments": _lazy("core.dashboard.inspect.moments.panel.moments"),
    "apply": _lazy("core.dashboard.inspect.editor.panel.apply"),
    "edit": _lazy("core.dashboard.inspect.editor.panel.edit"),
    "delete": _lazy("core.dashboard.inspect.deletion.panel.delete"),
    "impair": _lazy("core.dashboard.inspect.impairments.impair"),
    "predict": _lazy("core.dashboard.inspect.fault.panel.predict"),
    "fault": _lazy("core.dashboard.inspect.fault.panel.fault"),
    "chaos": _lazy("core.dashboard.inspect.chaos.panel.chaos"),
    "terminal": _lazy("core.dashboard.inspect.terminal.panel.terminal"),
    "sharing": _lazy("core.dashboard.inspect.sharing.panel.sharing"),
}
