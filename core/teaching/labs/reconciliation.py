"""Finds the reconciliation that a scene or a lab step draws."""

from contextlib import suppress
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView, NothingThere
from core.simulator.engine.history.past import Forgotten

NOT_IN_TRACE = "the last change of {path} caused no reconciliation of {loop!r}; it caused those of: {loops}"


def find_reconciliation(view: ClusterView, argument: str) -> dict[str, Any]:
    """Describe a loop's first reconciliation after an object's last change. Raises NothingThere and Forgotten.

    `argument` names the loop and the object, as in `replicaset deployments/default/web`.
    """
    from core.web.dashboard.reconciliations.playback import in_trace, trace_of  # on first use, like the panels

    loop, _, path = argument.partition(" ")
    chain = trace_of(view, path.strip())
    loops = [one.work.loop if one.work else "" for one in chain]
    if loop not in loops:
        others = ", ".join(filter(None, dict.fromkeys(loops))) or "none"
        raise NothingThere(NOT_IN_TRACE.format(path=path, loop=loop, loops=others))
    return in_trace(view, chain, loops.index(loop), has_snapshot=False)


def drawn_reconciliation(view: ClusterView, argument: str) -> dict[str, Any] | None:
    """Return None if `argument` is empty, or if the reconciliation has not run or is no longer recorded."""
    if argument:
        with suppress(NothingThere, Forgotten):
            return find_reconciliation(view, argument)
    return None
