"""What the diagram shows beside a debrief: the faulty object, and the fields that were wrong."""

from collections.abc import Iterator
from typing import Any

from core.analysis.incidents.changes import Action, ChangeLog
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.availability import panel_of
from core.analysis.why.subjects import address_of
from core.lib.kube.objects import Key
from core.lib.kube.resources import WORKLOADS
from core.teaching.labs.parsing.presentation import Presentation


def fault_presentation(view: ClusterView, choice: str, opened: int, *, is_repaired: bool) -> Presentation:
    """`choice` has the form `service/web -n shop`, and `opened` is the revision at which the drill began.

    The fields are those that the set-up changed. If the manifests were faulty, they are those of the repair.
    """
    kind, _, rest = choice.partition("/")
    name, _, namespace = rest.partition(" -n ")
    resource = next((each for each, row in view.registry.by_name.items() if row.kind.lower() == kind), "")
    if resource in ("", "nodes"):
        return Presentation(level="components", highlight=(panel_of(choice.removeprefix("component/")),))
    writes = ChangeLog(view).writes(resource, namespace)
    updates = [each.as_update for each in writes if each.name == name and each.as_update.action == Action.UPDATE]
    changes = [each for each in updates if each.number <= opened] or (updates if is_repaired else [])
    paths = (path for each in changes for path in _changed(each.before, each.after))
    depth = None if resource in WORKLOADS else 2  # other cards have one row for a whole selector or rule
    fields = "+".join(dict.fromkeys(".".join(path[:depth]) for path in paths))
    subject = address_of(resource, Key(namespace, name))
    marked = f"{subject}#{fields}" if fields else subject
    focus = (marked, f"pod/{namespace}/{name}-*") if fields and resource in WORKLOADS else (subject,)
    return Presentation(level="application", highlight=(marked,), focus=focus)


def _changed(old: Any, new: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[str, ...]]:
    """Yield the path of each value that differs. A subject cannot name a key that contains a dot."""
    if old == new or path in (("metadata",), ("status",)):
        return
    if isinstance(old, list) and isinstance(new, list):
        old, new = dict(enumerate(old)), dict(enumerate(new))
    if isinstance(old, dict) and isinstance(new, dict) and not any("." in str(key) for key in old | new):
        for key in old | new:
            yield from _changed(old.get(key), new.get(key), (*path, str(key)))
    else:
        yield path
