"""Turns the runs of a fault into its row. A fault is survived only if every target is, beyond doubt. Pure."""

from collections.abc import Sequence
from dataclasses import replace

from core.analysis.incidents.selection import selects
from core.analysis.resilience.faults.fault import Fault, about_images, listed
from core.analysis.resilience.measuring.application import Application, Doubt, Target, label_of, name_of
from core.analysis.resilience.measuring.run import Measurement
from core.analysis.resilience.measuring.safeguards import has_pre_stop, is_probed
from core.analysis.resilience.results import Row, Verdict
from core.lib.kube.pods import workload_of
from core.lib.language import noted

SEVERITY = (Verdict.SURVIVED, Verdict.NOT_JUDGED, Verdict.BLOCKED, Verdict.FAILED)

UNAVAILABLE = noted("Unavailable, although the users' requests may not show it: {names}.")
INCOMPLETE = noted("Short of working Pods at the end: {names}.")
UNHEALTHY = noted("Failing even without a fault: {names}.")
UNPROBED = noted("No readiness probe checks the server, and the start time of {images} is unknown.")
NO_PRE_STOP = noted("{service} gets too few requests to show what is lost when a Pod stops without a preStop hook.")
DRAIN_BLOCKED = noted("The drain of {node} is blocked by {blockers}.")
ROLLOUT_BLOCKED = noted("The rollout of {workload} does not finish.")
NEEDS_FORCE = noted("Draining {node} needs --force, which deletes {pods} for good. The figures assume that.")


def row_of(fault: Fault, application: Application, runs: Sequence[tuple[Target, Measurement]]) -> Row:
    """Return the row of the worst target. It also names what has blocked any other."""
    if not runs:
        return Row(fault.key, fault.title, Verdict.NOT_APPLICABLE, reason=fault.without_targets)
    rows = [_row_for_target(fault, application, target, measured) for target, measured in runs]
    rate = max(application.rates.values(), default=1)
    worst = max(rows, key=lambda row: _severity(row, rate))
    blocked = [row for row in (worst, *rows) if row.blockers]
    return replace(
        worst,
        verdict=Verdict.BLOCKED if blocked else worst.verdict,
        reason=blocked[0].reason if blocked else worst.reason,
        blockers=tuple(sorted({name for row in blocked for name in row.blockers})),
        unjudged=tuple(dict.fromkeys(reason for row in rows for reason in row.unjudged)),
        targets={row.target: row.figures for row in rows if row.is_judged},
        workloads=tuple(sorted({name for row in rows for name in row.workloads})),
    )


def _severity(row: Row, rate: float) -> tuple[float, ...]:
    figures = row.figures
    failed = figures.estimated_failures(rate)
    recovery = figures.recovery_s is None, figures.recovery_s or 0
    return SEVERITY.index(row.verdict), figures.is_ongoing, failed, figures.failed, figures.outage_s, *recovery


def _row_for_target(fault: Fault, application: Application, target: Target, measured: Measurement) -> Row:
    row = Row(fault.key, fault.title, Verdict.NOT_JUDGED, target.name, target.title)
    if doubt := _doubt(application, target, measured):
        return replace(row, reason=doubt.reason, images=doubt.images, unjudged=(doubt.reason,))
    without_outage = Verdict.BLOCKED if measured.blockers else Verdict.SURVIVED
    incident = measured.incident
    return replace(
        row,
        verdict=Verdict.FAILED if measured.figures.outage_s else without_outage,
        reason=_reason(application, target, measured),
        blockers=measured.blockers,
        figures=measured.figures,
        services=measured.services,
        workloads=measured.affected,
        unjudged=_may_be_worse(application, target, measured) if measured.figures.outage_s else (),
        incident=incident and replace(incident, title=_failures(measured) or incident.title or target.title),
        experiment=target.experiment and replace(target.experiment, seconds=measured.seconds),
    )


def _failures(measured: Measurement) -> str:
    """The incident's own title has the share of failures at one moment, which would contradict the row."""
    failing = [label_of(f"Service/{name}") for name, figures in measured.services.items() if figures.failed]
    return noted("Requests to {services} fail", services=listed(failing)) if failing else ""


def _doubt(application: Application, target: Target, measured: Measurement) -> Doubt | None:
    if measured.figures.outage_s:
        return target.doubt_if_failed
    if measured.flaw:
        return Doubt(measured.flaw)
    if measured.blockers:
        return None
    if application.unhealthy:
        return Doubt(_unhealthy(application))
    racing = (image for name in measured.racing for image in application.stand_ins[name])
    if doubt := about_images(noted("The result depends on the unknown start time of {images}."), racing):
        return doubt
    if target.doubt or measured.figures.requests or (target.stops_pods and application.watched):
        return target.doubt or _unsafe_replacement(application, measured)
    return Doubt(noted("No requests were counted."))


def _unsafe_replacement(application: Application, measured: Measurement) -> Doubt | None:
    for pod in application.own_pods:
        services = {name: each for name, each in application.services.items() if selects(each, pod)}
        if name_of(pod) not in measured.replaced or not services:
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
    reasons = measured.flaw, _unhealthy(application), target.doubt.reason if target.doubt else ""
    return tuple(filter(None, reasons))


def _unhealthy(application: Application) -> str:
    return UNHEALTHY.format(names=listed(map(label_of, application.unhealthy))) if application.unhealthy else ""


def _reason(application: Application, target: Target, measured: Measurement) -> str:
    if measured.blockers and target.rollout:
        return ROLLOUT_BLOCKED.format(workload=label_of(target.rollout))
    if bare := [label for label in map(label_of, application.workloads) if label in measured.blockers]:
        return NEEDS_FORCE.format(node=target.drain, pods=listed(bare))
    if measured.blockers:
        return DRAIN_BLOCKED.format(node=target.drain, blockers=listed(measured.blockers))
    if measured.figures.uncounted_s:
        return UNAVAILABLE.format(names=listed(map(label_of, measured.unavailable)))
    return INCOMPLETE.format(names=listed(map(label_of, measured.incomplete))) if measured.incomplete else ""
