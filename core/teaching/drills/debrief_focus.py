"""What the diagram shows beside a debrief: the faulty object, and the fields that were wrong."""

from collections.abc import Iterator, Sequence
from typing import Any

from core.analysis.incidents.changes import ChangeLog
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.why.availability import panel_of
from core.analysis.why.subjects import address_of
from core.lib.apimachinery.defaults import apply_defaults
from core.lib.kube.manifests import manifest_of
from core.lib.kube.objects import Key, Obj, clone, key_of
from core.lib.kube.resources import WORKLOADS
from core.teaching.parsing.presentation import Presentation

ASSIGNED = frozenset({"ipFamilies", "ipFamilyPolicy", "nodePort", "annotations"})  # not by the set-up


def fault_presentation(view: ClusterView, choice: str, manifests: Sequence[Obj], *, is_repaired: bool) -> Presentation:
    """`choice` has the form `service/web -n shop`, and `manifests` are the objects before the set-up.

    The fields are those that the set-up changed. If the manifests were faulty, they are those of the repair.
    """
    kind, _, rest = choice.partition("/")
    name, _, namespace = rest.partition(" -n ")
    resource = next((each for each, row in view.registry.by_name.items() if row.kind.lower() == kind), "")
    if resource in ("", "nodes"):
        return Presentation(level="components", highlight=(panel_of(choice.removeprefix("component/")),))
    current = view.objects.get(resource, namespace, name)
    earlier = (each.before for each in reversed(ChangeLog(view).writes(resource, namespace)) if each.name == name)
    broken = next(earlier, current)
    originals = [clone(each) for each in manifests if (each["kind"].lower(), *key_of(each)) == (kind, namespace, name)]
    for original in originals:
        apply_defaults(view.registry.by_name[resource], original)
    correct = [*originals, current] if current and is_repaired else originals
    differences = (list(_changed(manifest_of(each), manifest_of(broken))) for each in correct if broken)
    paths = next((each for each in differences if each), [])
    depth = None if resource in WORKLOADS else 2  # other cards have one row for a whole selector or rule
    fields = "+".join(dict.fromkeys(".".join(path[:depth]) for path in paths))
    subject = address_of(resource, Key(namespace, name))
    marked = f"{subject}#{fields}" if fields else subject
    focus = (marked, f"pod/{namespace}/{name}-*") if fields and resource in WORKLOADS else (subject,)
    return Presentation(level="application", highlight=(marked,), focus=focus)


def _changed(old: Any, new: Any, path: tuple[str, ...] = ()) -> Iterator[tuple[str, ...]]:
    """Yield the path of each value that differs. A subject cannot name a key that contains a dot."""
    if old == new or path == ("metadata",) or ASSIGNED.intersection(path):
        return
    if isinstance(old, list) and isinstance(new, list):
        old, new = dict(enumerate(old)), dict(enumerate(new))
    if isinstance(old, dict) and isinstance(new, dict) and not any("." in str(key) for key in old | new):
        for key in old | new:
            yield from _changed(old.get(key), new.get(key), (*path, str(key)))
    else:
        yield path
