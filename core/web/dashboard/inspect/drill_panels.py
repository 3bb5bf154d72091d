"""The panels during a drill. A kind that is in none of these tables is closed until the debrief."""

from collections.abc import Mapping
from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import BUTTONS, INTERNALS
from core.lib.kube.storage import CLAIMS
from core.lib.language import marked, tr
from core.web.dashboard.inspect.object.panel import thing
from core.web.dashboard.inspect.panel import Panel, well
from core.web.dashboard.inspect.pod.brief import brief
from core.web.dashboard.inspect.registry import PANELS

ONLY_API = marked(
    "During a drill, this panel shows only what kubectl would show. The explanations return with the debrief."
)
ONLY_STATE = marked("During a drill, this panel shows only the state. The explanations return with the debrief.")

TOOLS = frozenset({"apply", "edit", "delete", "terminal", "everything", "moments", "sharing"})
"""Panels that are the same as outside a drill."""
EDITORS = frozenset({"apply", "edit", "delete"})
"""The tools that an exam closes."""

OBJECTS: Mapping[str, str] = {
    "object": "",
    "pod": "pods/",
    "service": "services/",
    "node": "nodes/",
    "autoscaler": "horizontalpodautoscalers.autoscaling/",
    "claim": f"{CLAIMS}/",
    "volume": "persistentvolumes/",
    "storageclass": "storageclasses.storage.k8s.io/",
    "attachment": "volumeattachments.storage.k8s.io/",
}
"""Panels that show only their API object, with the prefix that turns their subject into that of an `object` panel."""

LISTS = frozenset({"workloads", "services", "volumes"})
"""Panels that keep their rows, and lose their explanation."""

COMPONENTS = frozenset({"apiserver", "scheduler", "controllers", "component", "etcd", "member"})
"""Panels that open after the diagnosis, with the state and the buttons that a repair needs."""


def drill_panel(view: ClusterView, kind: str, subject: str) -> tuple[str, Panel] | None:
    """Return the name of the template and the panel, or None if the drill hides it. Raises NothingThere."""
    if kind in TOOLS:
        return kind, PANELS[kind](view, subject)
    if kind in OBJECTS:
        return "drill_object", _object(view, kind, subject)
    if kind in LISTS:
        return kind, replace(PANELS[kind](view, subject), why=well(tr(ONLY_API)), notes=())
    if kind in COMPONENTS and INTERNALS not in view.hidden:
        return "panel", replace(PANELS[kind](view, subject), why=well(tr(ONLY_STATE)), notes=(), commands=())
    return None


def _object(view: ClusterView, kind: str, subject: str) -> Panel:
    panel = replace(thing(view, OBJECTS[kind] + subject), why=well(tr(ONLY_API)), notes=())
    if BUTTONS in view.hidden:
        panel = replace(panel, hands=None)
    if kind == "pod":
        pod = brief(panel.facts.obj)
        figures = (tr("status"), pod.word), (tr("node"), pod.node or "–"), (tr("restarts"), pod.restarts)
        statuses = panel.facts.obj.get("status", {}).get("containerStatuses", ())
        running = [each["name"] for each in statuses if "running" in (each.get("state") or {})]
        return replace(panel, figures=(*figures, *panel.figures), rows={"pod": pod.key, "running": running})
    if kind == "node" and INTERNALS not in view.hidden:
        own = PANELS[kind](view, subject)
        return replace(panel, figures=own.figures, acts=own.acts, rows={"node": subject, "parts": own.rows["parts"]})
    return replace(panel, rows={"node": subject}) if kind == "node" else panel
