"""Turns the runs of a fault into its row. A fault is survived only if every target is, beyond doubt. Pure."""

from collections.abc import Iterable, Sequence
from dataclasses import replace

from core.analysis.resilience.faults.fault import Fault, about_images, listed
from core.analysis.resilience.measuring.application import Application, Doubt, Target, label_of, name_of
from core.analysis.resilience.measuring.run import Measurement
from core.analysis.resilience.measuring.safeguards import has_pre_stop, is_probed
from core.analysis.resilience.results import Figures, Row, Verdict
from core.lib.kube.pods import workload_of
from core.lib.kube.services import selects
from core.lib.language import noted

SEVERITY = (Verdict.SURVIVED, Verdict.NOT_JUDGED, Verdict.BLOCKED, Verdict.FAILED)

UNAVAILABLE = noted("Partly or wholly down, judged by the state of the Pods: {names}.")
NO_MAJORITY = noted("Without a majority of its members: {names}.")
LOST_DATA = noted("The data of {names} is lost, because it is not on a persistent volume.")
LEFT_DATA = noted("The data of {names} stays behind on the old node, because it is on a hostPath volume.")
UNCERTAIN = noted("{names} loses a member. Replication and failover are not simulated.")
LOST_COPY = noted("A member of {names} loses its data, which no persistent volume keeps. Replication is not simulated.")
UNKNOWN_HOOK = noted("The preStop hook of {names} is not simulated, so its effect is unknown.")
ASSUMED_CALL = noted("The report assumes that each request to {services} needs {service}.")
INCOMPLETE = noted("Short of working Pods at the end: {names}.")
UNHEALTHY = noted("Failing even without a fault: {names}.")
UNPROBED = noted("No readiness probe checks the server, and the start time of {images} is unknown.")
NO_PRE_STOP = noted("{service} gets too few requests to show what is lost when a Pod stops without a preStop hook.")
DRAIN_BLOCKED = noted("The drain of {node} is blocked by {blockers}.")
ROLLOUT_BLOCKED = noted("The rollout of {workload} does not finish.")
NEEDS_FORCE = noted("Draining {node} needs --force, which deletes {pods} for good. The figures assume that.")


def row_of(fault: Fault, application: Application, runs: Sequence[tuple[Target, Measurement]]) -> Row:
    """Return the row of the worst target. It also names what has blocked any other."""
    runs = [run for run in runs if "/".join(run[0].name.split("/")[:3]) not in application.unrelated]
    if not runs:
        return Row(fault.key, fault.title, Verdict.NOT_APPLICABLE, reason=fault.without_targets)
    rows = [_row_for_target(fault, application, target, measured) for target, measured in runs]
    rate = max(application.rates.values(), default=1)
    worst = max(rows, key=lambda row: _severity(row, rate))
    blocked = [row for row in (worst, *rows) if row.blockers]
    if blocked and not worst.blockers:
        worst = replace(worst, target_title=fault.title)
    return replace(
        worst,
        verdict=Verdict.BLOCKED if blocked else worst.verdict,
        reason=blocked[0].reason if blocked else worst.reason,
        blockers=tuple(sorted({name for row in blocked for name in row.blockers})),
        unjudged=tuple(dict.fromkeys(reason for row in rows for reason in row.unjudged)),
        targets={row.target: row.figures for row in rows if row.is_judged},
        workloads=tuple(sorted({name for row in rows for name in row.workloads})),
        lost_data=tuple(sorted({name for _, measured in runs for name in measured.lost_data} - application.unrelated)),
    )


def _severity(row: Row, rate: float) -> tuple[float, ...]:
    figures = row.figures
    failed = figures.estimated_failures(rate)
    recovery = figures.recovery_s is None, figures.recovery_s or 0
    return SEVERITY.index(row.verdict), figures.is_ongoing, failed, figures.failed, figures.outage_s, *recovery


def _row_for_target(fault: Fault, application: Application, target: Target, measured: Measurement) -> Row:
    row = Row(fault.key, fault.title, Verdict.NOT_JUDGED, target.name, target.title)
    if target.lost_s and not target.experiment:
        return _assumed_loss(row, application, target)
    if doubt := _doubt(application, target, measured):
        return replace(row, reason=_with_latency(doubt.reason, measured), images=doubt.images, unjudged=(doubt.reason,))
    without_outage = Verdict.BLOCKED if measured.blockers else Verdict.SURVIVED
    has_failed = measured.figures.outage_s or _about(LOST_DATA, application, measured.lost_data)
    incident = measured.incident
    return replace(
        row,
        verdict=Verdict.FAILED if has_failed else without_outage,
        reason=_with_latency(_reason(application, target, measured), measured),
        blockers=measured.blockers,
        figures=measured.figures,
        services=measured.services,
        workloads=measured.affected,
        unjudged=_may_be_worse(application, target, measured) if measured.figures.outage_s else (),
        incident=incident and replace(incident, title=_failures(measured) or incident.title or target.title),
        experiment=target.experiment and replace(target.experiment, seconds=measured.seconds),
    )


def _with_latency(reason: str, measured: Measurement) -> str:
    """A delay can slow every request without failing any."""
    if not (millis := measured.latency_ms):
        return reason
    if not reason:
        return noted("During the delay, a request takes {millis} ms on average.", millis=millis)
    return noted("During the delay, a request takes {millis} ms on average. {reason}", millis=millis, reason=reason)


def _assumed_loss(row: Row, application: Application, target: Target) -> Row:
    """No simulated program calls the Service, so a run would only repeat the assumption."""
    seconds = target.lost_s
    outage = Figures(outage_s=seconds, recovery_s=seconds, outage_share=1.0)
    counts = {name: round(application.rates[name] * seconds) for name in application.entries_to(target.ignored)}
    names = listed(label_of(f"Service/{name}") for name in counts)
    return replace(
        row,
        verdict=Verdict.FAILED,
        reason=ASSUMED_CALL.format(services=names, service=label_of(f"Service/{target.ignored}")),
        figures=replace(outage, requests=round(sum(application.rates.values()) * seconds), failed=sum(counts.values())),
        workloads=tuple(sorted({each for name in counts for each in application.backends.get(name, ())})),
        services={name: replace(outage, requests=count, failed=count) for name, count in counts.items()},
    )


def _about(message: str, application: Application, names: Iterable[str]) -> str:
    """Return the message about those of `names` that a row counts, if there are any."""
    labels = [label_of(name) for name in names if name not in application.unrelated]
    return message.format(names=listed(labels)) if labels else ""


def _failures(measured: Measurement) -> str:
    """The incident's own title has the share of failures at one moment, which would contradict the row."""
    failing = [label_of(f"Service/{name}") for name, figures in measured.services.items() if figures.failed]
    return noted("Requests to {services} fail", services=listed(failing)) if failing else ""


def _doubt(application: Application, target: Target, measured: Measurement) -> Doubt | None:
    if _about(LOST_DATA, application, measured.lost_data):
        return None
    has_other_cause = measured.blockers or measured.unavailable or measured.workloads.keys() - application.unrelated
    if not has_other_cause and (reason := _about(UNKNOWN_HOOK, application, measured.unknown_hooks)):
        return Doubt(reason)
    if measured.figures.outage_s:
        return target.doubt_if_failed
    if measured.flaw:
        return Doubt(measured.flaw)
    if measured.blockers:
        return None
    if reasons := _unknowns(application, measured):
        return Doubt(reasons[0])
    racing = (image for name in set(measured.racing) - application.unrelated for image in application.stand_ins[name])
    if doubt := about_images(noted("The result depends on the unknown start time of {images}."), racing):
        return doubt
    if target.doubt or measured.figures.requests or (target.stops_pods and application.watched):
        return target.doubt or _unsafe_replacement(application, measured)
    return Doubt(noted("No requests were counted."))


def _unsafe_replacement(application: Application, measured: Measurement) -> Doubt | None:
    for pod in application.own_pods:
        services = {name: each for name, each in application.services.items() if selects(each, pod)}
        if name_of(pod) not in measured.replaced or not services or workload_of(pod) in application.unrelated:
            continue
        images = application.stand_ins[workload_of(pod)]
        if images and not all(is_probed(each, pod) for each in services.values()):
            return about_images(UNPROBED, images)
        for name, service in services.items():
            if f"Service/{name}" in application.watched and not has_pre_stop(service, pod):
                return Doubt(NO_PRE_STOP.format(service=label_of(f"Service/{name}")))
    return None


def _may_be_worse(application: Application, target: Target, measured: Measurement) -> tuple[str, ...]:
    """Return why the figures of an outage are only a lower bound, which cannot show that it is within a limit."""
    reasons = measured.flaw, *_unknowns(application, measured), target.doubt.reason if target.doubt else ""
    return tuple(filter(None, reasons))


def _unknowns(application: Application, measured: Measurement) -> list[str]:
    unknowns = {UNHEALTHY: application.unhealthy, LOST_COPY: measured.lost_copies, UNCERTAIN: measured.uncertain}
    return [reason for message, names in unknowns.items() if (reason := _about(message, application, names))]


def _reason(application: Application, target: Target, measured: Measurement) -> str:
    if measured.blockers and target.rollout:
        return ROLLOUT_BLOCKED.format(workload=label_of(target.rollout))
    if bare := [label for label in map(label_of, application.workloads) if label in measured.blockers]:
        return NEEDS_FORCE.format(node=target.drain or measured.blocked_node, pods=listed(bare))
    if measured.blockers:
        return DRAIN_BLOCKED.format(node=target.drain or measured.blocked_node, blockers=listed(measured.blockers))
    return (
        _about(LEFT_DATA, application, sorted(application.host_paths.intersection(measured.lost_data)))
        or _about(LOST_DATA, application, measured.lost_data)
        or _about(NO_MAJORITY, application, measured.lost_majority)
        or _about(UNAVAILABLE, application, measured.unavailable if measured.figures.uncounted_s else ())
        or _about(INCOMPLETE, application, measured.incomplete)
        or _about(UNKNOWN_HOOK, application, measured.unknown_hooks)
    )
