"""How long a request waited, or waits."""

from core.journal.terms import term
from core.kubernetes.apiserver.processing import trace
from core.lib.language import tr, translate_noted
from core.simulator.engine.lifecycle.status import Status
from core.web.dashboard.inspect.request.facts import Request, Stage

MARGIN = 3.0  # wall seconds after which a request that waits too long is taken for never answered


def label(stage: Stage) -> str:
    """The stage, and what of its verdict is shown at once: how somebody was known, and where the way ended."""
    name = term(stage.name)
    if stage.is_refusal:
        return tr("{stage}: rejected", stage=name)
    return f"{name}: {stage.verdict}" if stage.name == trace.Stage.AUTHENTICATION else name


def subject(request: Request) -> str:
    """Namespace and name of what it is about, as far as it has them: a creator may leave the name to the server."""
    return "/".join(filter(None, (request.event.namespace, request.event.name)))


def took(request: Request, clock: Status) -> str:
    """`answered at once`, `answered after 7.0 s`, `waits for etcd, 3.2 of 7 s`.

    A client's patience is its own time, which is the cluster's only while that `clock` (of the status) runs at speed 1.
    """
    event, passed = request.event, max(0.0, request.age)
    if not event.waits:
        return (
            tr("answered immediately")
            if event.waited is None
            else tr("answered after {seconds:.1f} s", seconds=event.waited)
        )
    whom = translate_noted(event.waits)
    so_far = tr("waiting for {whom}, {passed:.1f} s so far", whom=whom, passed=passed)
    if not event.patience:
        return tr("{so_far}; the client keeps retrying", so_far=so_far)
    if clock["paused"]:
        return tr("{so_far}; the cluster is paused, but the client's timeout keeps running", so_far=so_far)
    if passed > (event.patience + MARGIN) * clock["speed"]:
        return tr("waited for {whom}; no response was recorded", whom=whom)
    if clock["speed"] == 1:
        return tr(
            "waiting for {whom}, {passed:.1f} of {patience:g} s", whom=whom, passed=passed, patience=event.patience
        )
    return tr(
        "{so_far}; the request times out after {patience:g} s of real time", so_far=so_far, patience=event.patience
    )
