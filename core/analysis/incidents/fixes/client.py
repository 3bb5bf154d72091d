"""Collects what the search for a fix needs, and starts it. The real cluster is only read."""

from collections.abc import Callable, Iterator
from typing import cast

from core.analysis.incidents.changes import Action, ChangeLog
from core.analysis.incidents.deadlines import created
from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.fixes.calls import failed_calls, typed_calls
from core.analysis.incidents.fixes.model import Progress, SearchResult
from core.analysis.incidents.fixes.operations import readers_of
from core.analysis.incidents.fixes.proposals.table import propose_edit
from core.analysis.incidents.fixes.restores import can_restore, restoring_edits
from core.analysis.incidents.fixes.search import Inputs, search
from core.analysis.incidents.grouping import CauseState, Incident, Origin, candidate_changes
from core.analysis.incidents.objects import workload_of
from core.analysis.incidents.predictions.prediction_client import NoForecast
from core.analysis.incidents.repairs import Protected, protected_objects
from core.analysis.incidents.undo import can_undo
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.analysis.references.calls import pods_in
from core.analysis.references.hosts import named_services
from core.analysis.references.names import CONFIGMAPS, SECRETS
from core.analysis.why.mismatches import editable_field
from core.lib.kube.objects import Obj, controller_of, key_of
from core.lib.language import language, tr
from core.simulator.faults import NothingToDo
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.protocol import JobFailed
from core.simulator.jobs.requesters import requester_of
from core.simulator.jobs.runner import state_of


def find_fix(
    view: ClusterView, incident: Incident, is_wanted: Callable[[], bool] = lambda: True
) -> Iterator[Progress | SearchResult]:
    """Yield the progress of a job, and then its result. Raises NothingToDo if the cause is hidden, and NoForecast."""
    inputs = _inputs(view, incident)
    try:
        yield from JobClient("fix", requester_of(view.cluster), is_wanted).results(lambda: (inputs,))
    except JobFailed as error:
        raise NoForecast(str(error)) from None


def find_fix_inline(view: ClusterView, incident: Incident) -> SearchResult:
    """Search in this process, for tests and benchmarks. The copies stay in its database."""
    *_, result = search(_inputs(view, incident, view.now))
    return cast("SearchResult", result)


def _inputs(view: ClusterView, incident: Incident, now: float | None = None) -> Inputs:
    if view.hidden or incident.cause_state == CauseState.HIDDEN:
        raise NothingToDo(tr(CAUSE_HIDDEN))
    subjects, cause = [problem.subject for problem in incident.problems], incident.cause
    protected = protected_objects(view, subjects)
    calls = failed_calls(view, subjects)
    repeated = calls - typed_calls(view)
    pods = (pod for call in calls if call.caller for pod in pods_in(view, call.caller))
    callers = sorted((workload_of(view.objects, "pods", pod)[1] for pod in pods), key=created)
    affected = [each for each in protected.values() if not controller_of(each)] + callers[:1]
    candidates = [] if incident.origin == Origin.NEW else candidate_changes(view, incident)
    changes = [each for each in candidates if can_restore(each, affected) and restoring_edits(view.objects, [each])]
    clauses = [each for subject in subjects for _, answer in steps_of(view, subject) for each in answer.clauses]
    cited = [editable_field(view, field) for each in clauses for field in each.fields]
    return Inputs(
        state=state_of(view.cluster, now),
        subjects=frozenset(subjects),
        calls=repeated,
        is_typed=bool(calls) and not repeated,
        fault=cause if cause and not cause.resource and can_undo(cause) else None,
        changes=changes,
        recent=[each for each in changes if each.time >= (incident.healthy_at or 0.0)],
        cited=cited + [each.mismatch.field for each in clauses if each.mismatch],
        proposal=propose_edit(view, subjects),
        outdated=list(_outdated_pods(view, protected)),
        callers=list(_earlier_callers(view, protected)),
        language=language(),
    )


def _outdated_pods(view: ClusterView, protected: Protected) -> Iterator[Obj]:
    log, namespaces = ChangeLog(view), {key.namespace for _, key in protected}
    writes = (each for resource in (CONFIGMAPS, SECRETS) for name in namespaces for each in log.writes(resource, name))
    for change in writes:
        for pod in readers_of(view, change.resource, change.namespace, change.name):
            resource, owner = workload_of(view.objects, "pods", pod)
            if change.after and created(pod) + 1 < change.time and (resource, key_of(owner)) in protected:
                yield pod


def _earlier_callers(view: ClusterView, protected: Protected) -> Iterator[Obj]:
    """A proxy such as nginx resolves a name only when it starts, but a recreated Service has a new cluster IP."""
    log = ChangeLog(view)
    writes = (each for namespace in log.namespaces("services") for each in log.writes("services", namespace))
    deletions = [each for each in writes if each.action == Action.DELETE]
    for pod in view.objects.all("pods") if deletions else ():
        resource, owner = workload_of(view.objects, "pods", pod)
        called = named_services(view, pod) if (resource, key_of(owner)) in protected else set()
        if any(created(pod) < each.time and key_of(each.before) in called for each in deletions):
            yield pod
