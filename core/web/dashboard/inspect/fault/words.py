"""The sentences about a fault, before and after its injection."""

from core.analysis.incidents.impact.serialization import ImpactReport
from core.analysis.incidents.impact.summary import caveat
from core.analysis.incidents.predictions.forecast import AHEAD_MAX, PlannedFault
from core.journal.fault_verbs import fault_verb
from core.lib.language import marked, tr, translate_noted
from core.lib.language.durations import duration
from core.web.dashboard.inspect.fault.facts import Case
from core.web.dashboard.inspect.panel import Act, Why, well, wrong
from core.web.dashboard.templatetags.formatting import ago

GUESS = marked(
    "What will happen? Make your own prediction, or get an estimate from a copy of this cluster. The "
    "copy runs ahead until it has recovered, for {ahead} at most. This cluster is not affected."
)
MEANWHILE = marked("This report also includes the impact of other faults in the same period: {others}.")
SIMULATED = marked(
    "All times are in cluster time. While a Service got requests, the report counts them. Otherwise, it estimates "
    "the availability from the Service’s endpoints and from which nodes were running."
)


def action(fault: PlannedFault) -> str:
    """`Kill node/worker-1`, `Cut node/worker-1 from apiserver`."""
    return Act(fault.verb, fault.target, fault.peer).order


def title(case: Case) -> str:
    """A question before, a statement after."""
    if case.happened is None:
        return f"{action(case.fault)}?"
    return f"{case.fault.target} · {tr(fault_verb(case.fault.verb).now)}"


def why(case: Case) -> Why:
    """The sentence on top."""
    if case.happened is not None:
        return describe_impact(case.happened, case.age)
    if case.predicted is None:
        return well(tr(GUESS, ahead=duration(AHEAD_MAX)))
    return well(tr("What will happen? {estimate}", estimate=caveat(case.predicted)))


def describe_impact(report: ImpactReport, age: float) -> Why:
    """Summarize an impact report: when the fault began and ended, and whether the cluster has recovered."""
    missing, begun = report["missing"], done(report, age)
    if missing and missing["back"] is None:
        return wrong(
            tr("What is the impact? {done}. The cluster has not returned to its desired state yet.", done=begun)
        )
    if missing:
        return well(
            tr(
                "What was the impact? {done}. The cluster returned to its desired state after {span}.",
                done=begun,
                span=duration(missing["back"]),
            )
        )
    return well(tr("What was the impact? {done}. The cluster has stayed in its desired state.", done=begun))


def done(report: ImpactReport, age: float) -> str:
    """When and by whom, and when it was healed."""
    if who := report["fault"].get("by"):
        injected = tr("The fault was injected {ago} by {who}", ago=ago(age), who=translate_noted(who))
    else:
        injected = tr("The fault was injected {ago}", ago=ago(age))
    if report["healed"] is None:
        return injected
    return tr("{done} and fixed after {span}", done=injected, span=duration(report["healed"]))


def remarks(case: Case) -> tuple[str, ...]:
    """What must be known to read the numbers rightly."""
    report = case.happened or case.predicted
    if report is None:
        return ()
    others = ", ".join(f"{one['target']} ({tr(fault_verb(one['verb']).now)})" for one in report["meanwhile"])
    return *([tr(MEANWHILE, others=others)] if others else ()), tr(SIMULATED)
