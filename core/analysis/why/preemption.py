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
        related = filter(None, (event.get("related") for event in events))
        pods = (view.objects.get("pods", each.get("namespace", ""), each.get("name", "")) for each in related)
        preemptors = list(filter(None, pods))
        fields = (Field.of("pods", each, path) for each in preemptors for path in ((), ("spec", "priorityClassName")))
        yield fails(text, f"pod/{key_of(pod)}", tr("the Event {reason}", reason="Preempted"), fields=fields)
        name = pod["spec"].get("priorityClassName", "")
        is_default = (view.objects.get(PRIORITY_CLASSES, "", name) or {}).get("globalDefault")
        if is_default and any(each["spec"].get("priorityClassName") == name for each in preemptors):
            text = tr(
                "The PriorityClass {name} is the global default, so each new Pod, even a replacement, outranks older Pods",
                name=name,
            )
            field = Field(PRIORITY_CLASSES, "", name, ("globalDefault",))
            yield fails(text, address_of(PRIORITY_CLASSES, Key("", name)), "globalDefault", fields=[field])


def _events(view: View, pod: Obj) -> list[Obj]:
    if not (prefix := pod["metadata"].get("generateName")):
        return []
    since = view.now - (view.age(pod["metadata"].get("creationTimestamp")) or 0.0) - CASCADE_SECONDS
    events = (each for each in view.objects.all("events", key_of(pod).namespace) if each.get("reason") == "Preempted")
    return [each for each in events if about(each).get("name", "").startswith(prefix) and happened_at(each) >= since]
