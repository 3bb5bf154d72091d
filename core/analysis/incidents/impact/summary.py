"""Describes an impact report in the reader's language, with the questions that a user can answer before the fault."""

from collections.abc import Callable
from typing import Any, NamedTuple

from core.analysis.incidents.impact.first_detection import THE, THE_KUBELET_OF
from core.analysis.incidents.impact.serialization import ImpactReport, failing_share, is_recovered
from core.analysis.incidents.impact.shortfalls import ETCD, ETCD_WRITES
from core.lib.language import marked, tr, trc, trn
from core.lib.language.durations import duration

MEMBER = "etcd"  # how the targets of etcd begin
COUNTED = marked("{failed} of {requests} requests to {service} in {span} (counted)")
ESTIMATED = marked("{share} of connections to {service}, for {span} (estimated from its endpoints)")


class Aspect(NamedTuple):
    """One row of the summary.

    describe  returns the row's text
    at        returns its time in seconds after the fault, if it has one
    ask       the question, if there is one
    choices   the label of each possible answer
    answer    returns the correct choice
    is_asked  whether the question applies to a target
    is_known  whether the correct choice is already final
    """

    key: str
    label: str
    describe: Callable[[ImpactReport], str]
    at: Callable[[ImpactReport], float | None] = lambda report: None
    ask: str = ""
    choices: dict[str, str] = {}
    answer: Callable[[ImpactReport], str] = lambda report: ""
    is_asked: Callable[[str], bool] = lambda target: True
    is_known: Callable[[ImpactReport], bool] = lambda report: False


def percent(part: float) -> str:
    """`33 %`"""
    return f"{part * 100:.0f} %"


def noticed(report: ImpactReport) -> str:
    """Describe when the fault was detected, and by which component."""
    found = report["noticed"]
    if not found:
        return tr("not within {span}", span=duration(report["until"]))
    who, span = found["who"], duration(found["after"])
    if who.startswith(THE_KUBELET_OF):
        return tr("after {span}, by the kubelet on {node}", span=span, node=who.removeprefix(THE_KUBELET_OF))
    if who.startswith(THE):
        return tr("after {span}, by the {controller}", span=span, controller=who.removeprefix(THE))
    return tr("after {span}, by {name}", span=span, name=who)


SOON, LATER, LONG, NEVER = "soon", "later", "long", "never"


def when_noticed(report: ImpactReport) -> str:
    """Return the choice that matches the time of detection."""
    after = report["noticed"] and report["noticed"]["after"]
    return NEVER if after is None else SOON if after < 5 else LATER if after < 30 else LONG


def lacks(found: list[dict[str, Any]]) -> str:
    """`1 of 4 pods of default/web`"""
    return ", ".join(map(_shortfall, found))


def _shortfall(shortfall: dict[str, Any]) -> str:
    if shortfall["of"] == ETCD:
        return tr("an etcd leader")
    if shortfall["of"] == ETCD_WRITES:
        return tr("an etcd that accepts writes")
    return tr(
        "{missing} of {wanted} Pods of {workload}",
        missing=shortfall["wanted"] - shortfall["there"],
        wanted=shortfall["wanted"],
        workload=shortfall["of"],
    )


def restored(report: ImpactReport) -> str:
    """Describe the recovery."""
    missing = report["missing"]
    if not missing:
        return tr("no recovery was needed")
    if missing["back"] is None:
        return tr("not yet; still missing: {what}", what=lacks(missing["now"]))
    return tr("after {span}; missing until then: {what}", span=duration(missing["back"]), what=lacks(missing["worst"]))


def writable(report: ImpactReport) -> str:
    """Whether etcd took writes, as a choice."""
    missing = report["missing"] or {"now": [], "worst": []}
    if any(shortfall["of"] in (ETCD, ETCD_WRITES) for shortfall in missing["now"]):
        return "no"
    return "pause" if any(shortfall["of"] in (ETCD, ETCD_WRITES) for shortfall in missing["worst"]) else "yes"


def moved(report: ImpactReport) -> str:
    """Describe how many Pods were replaced."""
    pods = report["moved"]
    return (
        tr("{pods}, the first after {span}", pods=len(pods), span=duration(pods[0]["left"]))
        if pods
        else trc("of several", "none")
    )


def answered(report: ImpactReport) -> str:
    """The worst that happened to a Service, and whether that was counted or estimated."""
    worst = max(report["services"], key=lambda availability: availability["failing"], default=None)
    if worst is None or not worst["failing"]:
        requests = sum(
            period.get("requests", 0) for availability in report["services"] for period in availability["pieces"]
        )
        if requests:
            return trn("none of {count} counted request", "none of {count} counted requests", requests)
        return trc("of several", "none")
    pieces = [period for period in worst["pieces"] if failing_share(period)]
    counted = [period for period in pieces if "requests" in period]
    estimated = [period for period in pieces if "requests" not in period]
    sentences = []
    if counted:
        failed, requests = (sum(period[name] for period in counted) for name in ("failed", "requests"))
        text = tr(COUNTED, failed=failed, requests=requests, service=worst["service"], span=_lasted(counted))
        sentences.append(text)
    if estimated:
        share = percent(max(map(failing_share, estimated)))
        sentences.append(tr(ESTIMATED, share=share, service=worst["service"], span=_lasted(estimated)))
    return "; ".join(sentences)


def _lasted(pieces: list[ImpactReport]) -> str:
    return duration(sum(period["end"] - period["start"] for period in pieces))


def how_answered(report: ImpactReport) -> str:
    """Return the choice for failed connections. One failure among successes does not count as all."""
    pieces = [period for availability in report["services"] for period in availability["pieces"]]
    if any(
        failing_share(period) == 1 and (period.get("failed", 0) > 1 or not period["answering"]) for period in pieces
    ):
        return "all"
    return "some" if any(map(failing_share, pieces)) else "none"


def written(report: ImpactReport) -> str:
    """Describe the failed and delayed write requests."""
    found = report["requests"]
    if found["seen"] < 0.5:
        return tr("not counted: requests are recorded only while the dashboard is open")
    failed = tr("{failed} of {answered}", failed=found["failed"], answered=found["answered"])
    if not found["waited"]:
        return failed
    longest = duration(found["longest"])
    waited = trn("{count} was delayed by {span}", "{count} were delayed by up to {span}", found["waited"], span=longest)
    return f"{failed}; {waited}"


def lost(report: ImpactReport) -> str:
    """Describe the acknowledged writes that are missing from etcd's logs."""
    writes = report["writes"]
    if not writes["lost"]:
        return tr("none of {all}, according to the etcd logs", all=writes["acknowledged"])
    return tr("{lost} of {all}, according to the etcd logs", lost=len(writes["lost"]), all=writes["acknowledged"])


ASPECTS = (
    Aspect(
        "noticed",
        marked("Detected"),
        noticed,
        lambda report: report["noticed"] and report["noticed"]["after"],
        marked("When will the cluster detect the fault?"),
        {
            SOON: marked("within 5 s"),
            LATER: marked("in 5 to 30 s"),
            LONG: marked("later"),
            NEVER: marked("never"),
        },
        when_noticed,
        is_known=lambda report: bool(report["noticed"]),
    ),
    Aspect(
        "writes",
        marked("Recovered"),
        restored,
        lambda report: report["missing"] and report["missing"]["back"],
        marked("Will the cluster accept writes during the fault?"),
        {"yes": marked("yes"), "pause": marked("after a short delay"), "no": marked("no")},
        writable,
        lambda target: target.startswith(MEMBER),
        lambda report: bool(report["missing"]) and report["missing"]["back"] is not None,
    ),
    Aspect(
        "moved",
        marked("Pods replaced"),
        moved,
        lambda report: report["moved"][0]["left"] if report["moved"] else None,
        marked("How many Pods will be replaced?"),
        {"0": marked("none"), "1": "1", "2": "2", "3": marked("more")},
        lambda report: str(min(3, len(report["moved"]))),
        lambda target: not target.startswith(MEMBER),
    ),
    Aspect(
        "services",
        marked("Failed Service connections"),
        answered,
        ask=marked("How many connections to Services will fail?"),
        choices={"none": marked("none"), "some": marked("some"), "all": marked("all, for at least one Service")},
        answer=how_answered,
        is_asked=lambda target: not target.startswith(MEMBER),
    ),
    Aspect("requests", marked("Failed writes"), written),
    Aspect("lost", marked("Acknowledged writes lost"), lost),
)
"""The rows, in display order."""


def caveat(report: ImpactReport) -> str:
    """Return the notice that a prediction is an estimate, and may end before the recovery."""
    text = tr(
        "This is an estimate from a copy of the cluster that ran {ahead} ahead. Timing and Pod placement "
        "can differ when you inject the fault.",
        ahead=duration(report["until"]),
    )
    return text if is_recovered(report) else f"{text} {tr('The copy had not recovered by then.')}"


def as_text(report: ImpactReport) -> str:
    """Return the summary for a terminal, with one line for each aspect."""
    return "\n".join(f"{aspect.label + ':':38}{aspect.describe(report)}" for aspect in ASPECTS)
