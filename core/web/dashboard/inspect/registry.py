"""The panels that the inspector can open, by the word in their URL."""

from collections.abc import Callable, Mapping

from django.utils.module_loading import import_string

from core.analysis.readmodel.cluster_view import NO_PAST_PACKETS, ClusterView
from core.lib.language import marked
from core.web.dashboard.inspect.panel import Panel

COMMANDS = ("apply", "edit", "delete", "terminal", "moments", "chaos", "predict", "impair", "sharing", "by-hand")
"""Panels in which something is done."""

FILES = ("files", "secret-file")
"""Panels that show what `kubectl exec` can read."""

ONLY_NOW: Mapping[str, str] = {
    **dict.fromkeys(FILES, marked("files are shown only in the live view, because their history is not recorded")),
    "workers": marked("worker processes are shown only in the live view, because their history is not recorded"),
    "packet": NO_PAST_PACKETS,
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
    "everything": _lazy("core.web.dashboard.inspect.everything.panel.everything"),
    "etcd": _lazy("core.web.dashboard.inspect.etcd.panel.etcd"),
    "follow": _lazy("core.web.dashboard.inspect.follow.panel.follow"),
    "keys": _lazy("core.web.dashboard.inspect.keys.panel.keys"),
    "values": _lazy("core.web.dashboard.inspect.keys.panel.values"),
    "member": _lazy("core.web.dashboard.inspect.member.panel.member"),
    "raft": _lazy("core.web.dashboard.inspect.raft.panel.raft"),
    "apiserver": _lazy("core.web.dashboard.inspect.apiserver.panel.apiserver"),
    "controllers": _lazy("core.web.dashboard.inspect.controller.panel.controllers"),
    "controller": _lazy("core.web.dashboard.inspect.controller.panel.controller"),
    "scheduler": _lazy("core.web.dashboard.inspect.scheduler.panel.scheduler"),
    "attempt": _lazy("core.web.dashboard.inspect.attempt.panel.attempt"),
    "node": _lazy("core.web.dashboard.inspect.node.panel.node"),
    "component": _lazy("core.web.dashboard.inspect.component.panel.component"),
    "pod": _lazy("core.web.dashboard.inspect.pod.panel.pod"),
    "container": _lazy("core.web.dashboard.inspect.container.panel.container"),
    "files": _lazy("core.web.dashboard.inspect.files.panel.files"),
    "secret-file": _lazy("core.web.dashboard.inspect.files.panel.secret_file"),
    "service": _lazy("core.web.dashboard.inspect.service.panel.service"),
    "waterfall": _lazy("core.web.dashboard.inspect.waterfall.waterfall"),
    "packet": _lazy("core.web.dashboard.inspect.packet.panel.packet"),
    "call": _lazy("core.web.dashboard.inspect.terminal.panel.typed_call"),
    "autoscaler": _lazy("core.web.dashboard.inspect.autoscaler.panel.autoscaler"),
    "object": _lazy("core.web.dashboard.inspect.object.panel.thing"),
    "versions": _lazy("core.web.dashboard.inspect.versions.panel.versions"),
    "claim": _lazy("core.web.dashboard.inspect.volume.panel.claim"),
    "volume": _lazy("core.web.dashboard.inspect.volume.panel.volume"),
    "storageclass": _lazy("core.web.dashboard.inspect.volume.panel.storageclass"),
    "attachment": _lazy("core.web.dashboard.inspect.volume.panel.attachment"),
    "volumes": _lazy("core.web.dashboard.inspect.volume.panel.volumes"),
    "workloads": _lazy("core.web.dashboard.inspect.workload.panel.workloads"),
    "services": _lazy("core.web.dashboard.inspect.service.panel.services"),
    "workers": _lazy("core.web.dashboard.inspect.workers.panel.workers"),
    "moments": _lazy("core.web.dashboard.inspect.checkpoints.panel.checkpoints"),
    "apply": _lazy("core.web.dashboard.inspect.editor.panel.apply"),
    "edit": _lazy("core.web.dashboard.inspect.editor.panel.edit"),
    "delete": _lazy("core.web.dashboard.inspect.deletion.panel.delete"),
    "impair": _lazy("core.web.dashboard.inspect.impairments.impair"),
    "predict": _lazy("core.web.dashboard.inspect.fault.panel.predict"),
    "fault": _lazy("core.web.dashboard.inspect.fault.panel.fault"),
    "chaos": _lazy("core.web.dashboard.inspect.chaos.panel.chaos"),
    "by-hand": _lazy("core.web.dashboard.inspect.by_hand.by_hand"),
    "terminal": _lazy("core.web.dashboard.inspect.terminal.panel.terminal"),
    "sharing": _lazy("core.web.dashboard.inspect.sharing.panel.sharing"),
}

TEMPLATES = "dashboard/inspect"


def panel_templates(name: str) -> list[str]:
    """Return a panel's own template, and the fallback for a panel without one."""
    return [f"{TEMPLATES}/{name}.html", f"{TEMPLATES}/panel.html"]
