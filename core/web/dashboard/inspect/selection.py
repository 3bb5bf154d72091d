"""Selects the panel about a subject: the usual one, that of a drill, or none while an exercise hides it."""

from dataclasses import replace

from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import BUTTONS, CLOSED, EXPLANATIONS, INTERNALS
from core.lib.kube import unreadable
from core.lib.language import tr, translate_noted
from core.web.dashboard.inspect import unmet_references
from core.web.dashboard.inspect.drill_panels import COMPONENTS, EDITORS, OBJECTS, drill_panel
from core.web.dashboard.inspect.explaining import explained
from core.web.dashboard.inspect.hidden_components import hidden_reason
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.registry import PANELS
from core.web.dashboard.inspect.unreadable_panel import object_behind, unreadable_panel


def select_panel(view: ClusterView, kind: str, subject: str) -> tuple[str, Panel] | str:
    """Return the name of the template and the panel, or why an exercise hides it. Raises NothingThere."""
    with unreadable.collecting() as met:
        try:
            found = _select(view, kind, subject)
        except Exception as error:
            unreadable.raise_unless_guarded(error)
            unreadable.report(error, object_behind(view, kind, subject) or f"{kind}/{subject}")
            return "panel", unreadable_panel(view, kind, subject)
    if not met or isinstance(found, str):
        return found
    template, panel = found
    return template, replace(panel, notes=(*unreadable.notices(met), *panel.notes))


@isolating
def _select(view: ClusterView, kind: str, subject: str) -> tuple[str, Panel] | str:
    if EXPLANATIONS in view.hidden:
        if kind in EDITORS and BUTTONS in view.hidden:
            return translate_noted(view.hidden[BUTTONS])
        if found := drill_panel(view, kind, subject):
            return found
        if kind not in COMPONENTS:
            return CLOSED
        return tr("this component is {hidden}", hidden=translate_noted(view.hidden[INTERNALS]))
    if why := hidden_reason(view, kind, subject):
        return tr("this component is {hidden}", hidden=translate_noted(why))
    panel = explained(view, f"{kind}/{subject}", PANELS[kind](view, subject))
    if kind in OBJECTS:
        unmet = unmet_references.of_object(view, OBJECTS[kind] + subject)
        panel = replace(panel, rows={**panel.rows, "unmet_references": unmet})
    return kind, panel
