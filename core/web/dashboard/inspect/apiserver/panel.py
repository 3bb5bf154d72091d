"""The panel of the API server."""

from typing import NamedTuple

from core.analysis.readmodel.cluster_view import ClusterView
from core.journal.terms import term
from core.lib.language import tr
from core.simulator.engine.lifecycle.status import Status
from core.web.dashboard.inspect import last_work
from core.web.dashboard.inspect.apiserver import facts, words
from core.web.dashboard.inspect.panel import Panel
from core.web.dashboard.inspect.replicas import replicas
from core.web.dashboard.inspect.request import words as requests
from core.web.dashboard.inspect.request.facts import Request, Stage, stages
from core.web.dashboard.inspect.silence import APISERVER


def apiserver(view: ClusterView, subject: str) -> Panel:
    """`subject` is empty: all API servers are behind one address."""
    found, servers = facts.read(view), replicas(view, APISERVER)
    return Panel(
        kick=tr("API server"),
        title="kube-apiserver",
        tone="api",
        why=words.why(found),
        figures=((tr("state"), term(found.state)), (tr("revision"), view.cluster.revision)),
        notes=servers.notes,
        acts=servers.acts,
        commands=("kubectl get --raw /readyz?verbose", "kubectl get --raw /metrics"),
        facts=found,
        rows={
            "requests": [row(one, view.status["clock"]) for one in found.requests],
            "last_work": last_work.of_store(view),
        },
    )


class Row(NamedTuple):
    """A request with its description, and its stages with their labels."""

    past: Request
    subject: str
    took: str
    stages: list[tuple[Stage, str]]


def row(request: Request, clock: Status) -> Row:
    """Of one request."""
    way = [(stage, requests.label(stage)) for stage in stages(request.event)]
    return Row(request, requests.subject(request), requests.took(request, clock), way)
