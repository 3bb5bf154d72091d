"""Describes a failure. `translate_noted` translates the clauses on both sides of a comma separately. Pure."""

from core.analysis.resilience.findings.failures import Failure
from core.analysis.resilience.results import Impact
from core.lib.language import noted

EVENTS = {
    "node": noted("When a node is lost"),
    "drain": noted("When a node is drained"),
    "zone": noted("When a zone is lost"),
    "rollout": noted("During a rollout"),
    "drain-all": noted("When all nodes are drained in turn"),
    "lost-dependency": noted("When a dependency is lost for a minute"),
    "slow-dependency": noted("When a dependency is slow for a minute"),
    "crash": noted("When a Pod crashes"),
    "bad-release": noted("After a defective release"),
    "spike": noted("When the traffic triples at its estimated capacity"),
}
"""Among failures with the same impact, a finding shows that of the earliest fault."""

# For an outage that ends, and for one that does not.
TOTAL = noted("it stops for {seconds} s."), noted("it stops and does not recover.")
NO_MAJORITY = noted("it has no majority for {seconds} s."), noted("it loses its majority and does not recover.")
ON_NODE = (
    noted("some node lacks a working Pod for {seconds} s."),
    noted("at least one node stays without a working Pod."),
)
NO_FAILOVER = noted("{percent} % of its requests fail for {seconds} s. A failover can change that.")
PARTIAL = (
    noted("{percent} % of its requests fail for {seconds} s."),
    noted("{percent} % of its requests fail and it does not recover."),
)


def cost_of(failure: Failure) -> str:
    """Return a sentence with the fault and its effect."""
    event = EVENTS.get(failure.run.fault) or noted("During the experiment {name}", name=failure.run.fault)
    return f"{event}, {effect_of(failure)}"


def effect_of(failure: Failure | None) -> str:
    """Return the clause that ends a sentence about a run."""
    if failure is None:
        return noted("it keeps working.")
    if failure.impact == Impact.DATA_LOSS:
        is_left = failure.workload in failure.run.application.host_paths
        return noted("it starts on another node without its data.") if is_left else noted("the data is lost.")
    if failure.impact == Impact.BLOCKED:
        return (
            noted("the old Pods are never replaced.") if failure.run.target.rollout else noted("the drain is blocked.")
        )
    if failure.sidecar:
        return noted("requests that need the container {name} fail.", name=failure.sidecar)
    return _outage(failure)


def _outage(failure: Failure) -> str:
    figures = failure.figures
    percent = max(round(100 * figures.outage_share), 1)
    ending, endless = PARTIAL
    if failure.is_of_node_agent:
        ending, endless = ON_NODE
    elif failure.is_down:
        ending, endless = NO_MAJORITY if failure.has_lost_majority else TOTAL
    elif failure.workload in failure.run.measured.uncertain:
        ending = NO_FAILOVER
    return (endless if figures.is_ongoing else ending).format(percent=percent, seconds=figures.outage_s)
