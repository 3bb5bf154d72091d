"""A Pod is pending because the scheduler has preempted the Pod that it replaces."""

from collections.abc import Iterator

from core.analysis.references.model import Field
from core.analysis.why.answer import Clause, fails
from core.analysis.why.subjects import address_of
from core.analysis.why.view import View
from core.lib.kube.events import about, happened_at
from core.lib.kube.objects import Key, Obj, key_of
from core.lib.language import tr, trn

PRIORITY_CLASSES = "priorityclasses.scheduling.k8s.io"
CASCADE_SECONDS = 300  # before a Pod's creation, in which the preemptions of its workload count


def clauses(view: View, pod: Obj) -> Iterator[Clause]:
    """Count the preempted Pods of a Pod's workload, and name a default PriorityClass that made them preempt each other."""
    if events := _events(view, pod):
        text = trn(
            "The scheduler preempted {count} Pod of this workload for a Pod with a higher priority",
            "The scheduler preempted {count} Pods of this workload for Pods with a higher priority",
            len(events),
        )
        paths = (), ("spec", "priorityClassName")
        fields = (Field.of("pods", each, path) for each in preemptors(view, pod) for path in paths)
        yield fails(text, f"pod/{key_of(pod)}", tr("the Event {reason}", reason="Preempted"), fields=fields)
        if name := default_class(view, pod):
            text = tr(
                "The PriorityClass {name} is the global default, so each new Pod, even a replacement, outranks older Pods",
                name=name,
            )
            field = Field(PRIORITY_CLASSES, "", name, ("globalDefault",))
            yield fails(text, address_of(PRIORITY_CLASSES, Key("", name)), "globalDefault", fields=[field])


def preemptors(view: View, pod: Obj) -> list[Obj]:
    """Return the Pods for which the scheduler has preempted those of a Pod's workload."""
    references = filter(None, (event.get("related") for event in _events(view, pod)))
    pods = (view.objects.get("pods", each.get("namespace", ""), each.get("name", "")) for each in references)
    return list(filter(None, pods))


def default_class(view: View, pod: Obj) -> str:
    """Return the default PriorityClass, if both a Pod and a preemptor of its predecessors have it."""
    name: str = pod["spec"].get("priorityClassName", "")
    is_default = (view.objects.get(PRIORITY_CLASSES, "", name) or {}).get("globalDefault")
    return (
        name
        if is_default and any(each["spec"].get("priorityClassName") == name for each in preemptors(view, pod))
        else ""
    )


def _events(view: View, pod: Obj) -> list[Obj]:
    if not (prefix := pod["metadata"].get("generateName")):
        return []
    since = view.now - (view.age(pod["metadata"].get("creationTimestamp")) or 0.0) - CASCADE_SECONDS
    events = (each for each in view.objects.all("events", key_of(pod).namespace) if each.get("reason") == "Preempted")
    return [each for each in events if about(each).get("name", "").startswith(prefix) and happened_at(each) >= since]
