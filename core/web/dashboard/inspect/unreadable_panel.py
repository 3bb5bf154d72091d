"""The panel of a subject that cluster-viz cannot read. An object keeps its YAML and its buttons."""

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import BUTTONS
from core.lib.kube import unreadable
from core.lib.kube.objects import Obj
from core.lib.language import tr
from core.terminal.kubectl.target import Target
from core.web.dashboard.inspect.drill_panels import OBJECTS
from core.web.dashboard.inspect.editor.panel import target_of
from core.web.dashboard.inspect.hands import Hands
from core.web.dashboard.inspect.panel import Panel, wrong
from core.web.dashboard.inspect.veil import veiled
from core.web.dashboard.inspect.widgets.yaml import highlighted


def object_behind(view: ClusterView, kind: str, subject: str) -> Obj | None:
    """Return the stored object that a panel is about, if there is one. Never show it, because it is not filtered."""
    if kind not in OBJECTS:
        return None
    target = target_of(view, OBJECTS[kind] + subject)
    return (view.unfiltered or view).objects.get(target.row.name, target.namespace, target.name)


def unreadable_panel(view: ClusterView, kind: str, subject: str) -> Panel:
    """Return a panel that shows only what needs no interpretation."""
    why = wrong(tr(unreadable.EXPLANATION))
    if kind not in OBJECTS:
        return Panel(kick=tr(unreadable.STATUS), title=subject or kind, tone="ctl", why=why)
    target = target_of(view, OBJECTS[kind] + subject)
    option = f"-n {target.namespace} " if target.namespace else ""
    return Panel(
        kick=target.row.kind,
        title=target.name,
        tone="ctl",
        why=why,
        commands=(f"kubectl {option}get {target.row.plural} {target.name} -o yaml",),
        yaml=_yaml(view, target),
        hands=None if BUTTONS in view.hidden else Hands(target.subject),
    )


def _yaml(view: ClusterView, target: Target) -> str:
    """An object whose Secret values cannot be hidden has no YAML."""
    try:
        return highlighted(veiled(view.served(view.find(target.row.name, target.namespace, target.name))))
    except Exception as error:
        unreadable.raise_unless_guarded(error)
        return ""
