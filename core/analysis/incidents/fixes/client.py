"""Collects what the search for a fix needs, and starts it. The real cluster is only read."""

from collections.abc import Callable, Iterator
from typing import cast

from core.analysis.incidents.changes import Action, ChangeLog
from core.analysis.incidents.deadlines import created
from core.analysis.incidents.detection import failing
from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.fixes.calls import failed_calls, typed_calls
from core.analysis.incidents.fixes.description import UNREPEATABLE
from core.analysis.incidents.fixes.model import Progress, SearchResult, Topic
from core.analysis.incidents.fixes.operations import readers_of
from core.analysis.incidents.fixes.proposals.table import propose_edit
from core.analysis.incidents.fixes.questions import call_question, incident_subjects, question_at
from core.analysis.incidents.fixes.restores import can_restore, restoring_edits
from core.analysis.incidents.fixes.search import Inputs, search
from core.analysis.incidents.grouping import CauseState, Incident, Origin, candidate_changes, incidents
from core.analysis.incidents.held_gaps import waiting_subjects
from core.analysis.incidents.objects import workload_of
from core.analysis.incidents.predictions.prediction_client import NoForecast
from core.analysis.incidents.repairs import Protected, protected_objects
from core.analysis.incidents.typed_call import CALL
from core.analysis.incidents.undo import can_undo, check_copies_work
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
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

Results = Iterator[Progress | SearchResult]


def find_fix(view: ClusterView, incident: Incident, is_wanted: Callable[[], bool] = lambda: True) -> Results:
    """Yield the progress of a job, and then its result. Raises NothingToDo if the cause is hidden, and NoForecast."""
    yield from _run_job(view, _incident_inputs(view, incident), is_wanted)


def find_fix_inline(view: ClusterView, incident: Incident) -> SearchResult:
    """Search in this process, for tests and benchmarks. The copies stay in its database."""
    return _run_inline(_incident_inputs(view, incident, view.now))


def find_fix_for(view: ClusterView, address: str, is_wanted: Callable[[], bool] = lambda: True) -> Results:
    """Like `find_fix`, for the explanation of a panel, or of the last typed call at `call/`.

    If the subject belongs to an incident, this is that incident's search.
    """
    inputs = _inputs_for(view, address)
    yield from _run_job(view, inputs, is_wanted) if isinstance(inputs, Inputs) else [inputs]


def find_fix_for_inline(view: ClusterView, address: str) -> SearchResult:
    """Like `find_fix_inline`, for any explanation."""
    inputs = _inputs_for(view, address, view.now)
    return _run_inline(inputs) if isinstance(inputs, Inputs) else inputs


@isolating
def can_have_fix(view: ClusterView, address: str) -> bool:
    """Return whether an explanation offers a search: it belongs to an incident, or there is something to try."""
    if view.is_past or view.manual_roles or not view.shows_commands:
        return False
    question, problems = question_at(view, address), failing(view)
    troubled = {each for problem in problems for each in (problem.subject, *problem.affected)}
    if not incident_subjects(address, question).isdisjoint(troubled | waiting_subjects(problems)):
        return True
    if question is None or (question.topic == Topic.CALL and question.goal is None):
        return False
    if propose_edit(view, sorted(question.subjects), question.clauses):
        return True
    return question.topic == Topic.CALL and any(_outdated_pods(view, protected_objects(view, question.subjects)))


@isolating
def incident_of(view: ClusterView, address: str) -> Incident | None:
    """Return the incident whose search is also that of this explanation."""
    subjects = incident_subjects(address, call_question(view) if address == CALL else None)
    return next((each for each in incidents(view) if any(map(each.affects, subjects))), None)


def _run_job(view: ClusterView, inputs: Inputs, is_wanted: Callable[[], bool]) -> Results:
    try:
        yield from JobClient("fix", requester_of(view.cluster), is_wanted).results(lambda: (inputs,))
    except JobFailed as error:
        raise NoForecast(str(error)) from None


def _run_inline(inputs: Inputs) -> SearchResult:
    *_, result = search(inputs)
    return cast("SearchResult", result)


def _inputs_for(view: ClusterView, address: str, now: float | None = None) -> Inputs | SearchResult:
    """Return the result at once if there is nothing to try."""
    if view.hidden:
        raise NothingToDo(tr(CAUSE_HIDDEN))
    check_copies_work(view)
    question = question_at(view, address)
    if incident := incident_of(view, address):
        return _incident_inputs(view, incident, now)._replace(needs_goal=address == CALL)
    if question is None:
        return SearchResult(None, tr("There is nothing to fix here."))
    if question.topic == Topic.CALL and question.goal is None:
        return SearchResult(None, tr(UNREPEATABLE))
    protected = protected_objects(view, question.subjects) if question.topic == Topic.CALL else {}
    return Inputs(
        state=state_of(view.cluster, now),
        subjects=question.subjects,
        calls=frozenset(),
        is_typed=False,
        fault=None,
        changes=[],
        recent=[],
        cited=[],
        proposal=propose_edit(view, sorted(question.subjects), question.clauses),
        outdated=list(_outdated_pods(view, protected)),
        callers=list(_earlier_callers(view, protected)),
        language=language(),
        topic=question.topic,
        goal=question.goal,
    )


def _incident_inputs(view: ClusterView, incident: Incident, now: float | None = None) -> Inputs:
    if view.hidden or incident.cause_state == CauseState.HIDDEN:
        raise NothingToDo(tr(CAUSE_HIDDEN))
    check_copies_work(view)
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
    typed = call_question(view)
    if typed and not any(map(incident.affects, typed.subjects)):
        typed = None
    return Inputs(
        state=state_of(view.cluster, now),
        subjects=frozenset(subjects),
        calls=repeated,
        is_typed=bool(calls) and not repeated,
        fault=cause if cause and not cause.resource and can_undo(cause) else None,
        changes=changes,
        recent=[each for each in changes if each.time >= (incident.healthy_at or 0.0)],
        cited=cited + [each.mismatch.field for each in clauses if each.mismatch],
        proposal=propose_edit(view, subjects) or (propose_edit(view, (), typed.clauses) if typed else None),
        outdated=list(_outdated_pods(view, protected)),
        callers=list(_earlier_callers(view, protected)),
        language=language(),
        goal=typed.goal if typed else None,
        has_lost_call=typed is not None and typed.goal is None,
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
