"""The sentences about any object. `workload.words` has more for workloads."""

from typing import Any, NamedTuple

from core.lib.language import marked, tr, trc
from core.linux.network.objects import POLICIES
from core.web.dashboard.inspect.object import facts
from core.web.dashboard.inspect.panel import Why, well
from core.web.dashboard.inspect.pod.brief import Brief
from core.web.dashboard.inspect.workload import words as workloads
from core.web.dashboard.inspect.workload.facts import Workload

ABOUT_POLICY = marked(
    "What is it? A NetworkPolicy isolates the Pods that it selects. In each direction that it lists, "
    "they take part only in connections that a rule of this or another policy allows."
)


def why(found: facts.Thing) -> Why:
    """The sentence on top."""
    if found.workload:
        return workloads.why(found.workload)
    if found.resource.name == POLICIES:
        return well(tr(ABOUT_POLICY))
    return well(
        tr(
            "What is it? An object of kind {kind}. Its YAML below shows everything that the cluster stores about it.",
            kind=found.resource.kind,
        )
    )


def numbers(workload: Workload | None) -> tuple[tuple[str, Any], ...]:
    """Of a workload: what is wanted and there."""
    if workload is None:
        return ()
    if workload.schedule:
        return (tr("schedule"), workload.schedule), (tr("active"), workload.have)
    done = tr("succeeded") if workload.is_job else tr("ready")
    return (
        (trc("how many", "desired"), workload.want),
        (trc("how many", "current"), workload.have),
        (done, workload.ready),
    )


class Child(NamedTuple):
    """Something the object had made."""

    subject: str
    name: str
    words: str
    tone: str


def child(made: Workload | Brief) -> Child:
    """Its row."""
    if isinstance(made, Workload):
        return Child(f"object/{made.resource}/{made.key}", made.key.rpartition("/")[2], workloads.tally(made), "mute")
    return Child(f"pod/{made.key}", made.name, made.status_text, made.tone)
