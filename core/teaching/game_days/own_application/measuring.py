"""Makes the resilience report that decides a run, on a copy of the learner's cluster."""

from collections.abc import Iterator
from dataclasses import replace

from core.analysis.resilience.analysis import analyze
from core.analysis.resilience.baseline import Baseline
from core.analysis.resilience.manifests import BadInput
from core.analysis.resilience.measuring.application import label_of
from core.analysis.resilience.measuring.survey import survey
from core.analysis.resilience.results import Options, Report
from core.analysis.resilience.verdicts import UNHEALTHY
from core.lib.kube import users
from core.lib.kube.objects import annotations_of, key_of
from core.lib.kube.requests import PatchType, Request
from core.models import LOAD, Fault
from core.simulator.engine.lifecycle.checkpoint import Checkpoint
from core.teaching.exercise_format.model.lab import Beginning
from core.teaching.game_days.application_result import ApplicationResult
from core.teaching.game_days.own_application import guard_rails, images
from core.teaching.game_days.own_application.resources import requested
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.scripts.internal_errors import fails_on_internal_error
from core.teaching.scripts.virtual_cluster import VirtualCluster


def measure(
    state: Checkpoint, first: Checkpoint, beginning: Beginning, step: Resilience
) -> Iterator[ApplicationResult]:
    """Yield the result for the application in `state`. The game day started with `first`. This runs in a child."""
    try:
        yield _result(state, first, beginning, step)
    except BadInput as error:
        yield ApplicationResult(step.max_outage, problems=[each.text for each in error.problems])


@fails_on_internal_error(is_pass=lambda result: result.is_met)
def _result(state: Checkpoint, first: Checkpoint, beginning: Beginning, step: Resilience) -> ApplicationResult:
    refused = ApplicationResult(step.max_outage)
    copy = VirtualCluster.restore(state)
    if problems := guard_rails.before(copy.look(), beginning, step) or _remove_users(copy):
        return replace(refused, problems=problems)
    options = Options(faults=tuple(step.max_outage), advice=False)
    items = analyze(copy.state(), options, workers=1)
    baseline = next(item for item in items if isinstance(item, Baseline))
    if problems := _baseline_problems(baseline, first, beginning, step):
        return replace(refused, problems=problems)
    report = next(item for item in items if isinstance(item, Report))
    return ApplicationResult.of(report, step.max_outage, requested(copy.look().objects, "cpu"))


def _remove_users(copy: VirtualCluster) -> list[str]:
    """Leave the choice of Services, paths and rates to the report. Return the errors."""
    for load in Fault.open(copy.cluster.pk).filter(kind=LOAD):
        copy.act("unload", load.target)
    body = {"metadata": {"annotations": {users.USERS: None}}}
    patches = [
        Request("patch", resource, *key_of(obj), body=body, patch_type=PatchType.MERGE)
        for resource in users.RESOURCES
        for obj in copy.all(resource)
        if users.USERS in annotations_of(obj)
    ]
    errors = copy.send(patches)
    copy.run(0)
    return [error.message for error in errors]


def _baseline_problems(baseline: Baseline, first: Checkpoint, beginning: Beginning, step: Resilience) -> list[str]:
    """Check the state from which the faults start, because the cluster can change while it settles."""
    if baseline.start_incident:
        return [baseline.start_incident.title]
    original = VirtualCluster.restore(first).look().objects
    view = VirtualCluster.restore(baseline.checkpoint).look()
    application = survey(baseline.checkpoint, baseline.workloads, calls=baseline.calls)
    return guard_rails.first_of(
        *guard_rails.before(view, beginning, step),
        *guard_rails.cluster_changes(view.objects, original),
        *images.problems(view, original),
        *guard_rails.gaps(view.objects, application, baseline.internal),
        *(UNHEALTHY.format(names=label_of(name)) for name in application.unhealthy),
        *(each.text for each in (*baseline.problems, *baseline.untested)),
    )
