"""The admission plugins: what each is for, whether it is on, and what it did last while somebody looked."""

from dataclasses import dataclass

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.events import RequestAnswered
from core.kubernetes.apiserver.admission.registry import PLUGINS
from core.kubernetes.apiserver.admission.switching import is_on, purpose
from core.kubernetes.apiserver.admission.verdicts import ADMITTED, plugin_of

LOOKED_AT = 120  # requests


@dataclass(frozen=True, slots=True)
class PluginDecision:
    """A plugin's verdict on a request for `subject`, `age` seconds ago."""

    verdict: str
    subject: str
    age: float


@dataclass(frozen=True, slots=True)
class Plugin:
    """`is_built_in`: it cannot be switched. `last` is None when it did nothing that was noted."""

    name: str
    purpose: str
    is_on: bool
    is_built_in: bool
    last: PluginDecision | None


def read(view: ClusterView) -> tuple[Plugin, ...]:
    """In the order in which they are asked."""
    last = last_decisions(view)
    return tuple(
        Plugin(one.name, purpose(one), is_on(view.cluster, one), one.is_built_in, last.get(one.name)) for one in PLUGINS
    )


def last_decisions(view: ClusterView) -> dict[str, PluginDecision]:
    """The newest of each that did more than let a request pass."""
    found: dict[str, PluginDecision] = {}
    for past in view.journal(RequestAnswered, most=LOOKED_AT):
        request = past.event
        subject = " ".join(filter(None, (request.verb, request.resource, request.name)))
        for line in request.stages:
            if line.who and line.verdict != ADMITTED:
                found.setdefault(plugin_of(line.who), PluginDecision(line.verdict, subject, past.age))
    return found
