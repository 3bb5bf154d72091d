"""Describes incidents for the top bar, the incident pane, the text view and `manage.py why`."""

from collections.abc import Iterable, Iterator, Sequence
from itertools import islice
from typing import Any
from zlib import crc32

from django.template.defaultfilters import floatformat
from django.template.loader import render_to_string

from core.analysis.incidents.active_faults import active_faults
from core.analysis.incidents.changes import Action, Change
from core.analysis.incidents.commands import commands_for
from core.analysis.incidents.ended import Ended, ended_incidents
from core.analysis.incidents.explanations import steps_of
from core.analysis.incidents.failures import has_succeeded
from core.analysis.incidents.file_diffs import changed_lines, is_public
from core.analysis.incidents.fixes.verification import Outcome, Result
from core.analysis.incidents.grouping import CauseState, Incident, Origin, incidents
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.repairs import protected_objects, removes_protected
from core.analysis.incidents.requests import incoming
from core.analysis.incidents.story import Story, StoryStep, cause_text, change_text, story_of
from core.analysis.incidents.tones import pods_with_failures, tones_of
from core.analysis.incidents.undo import can_undo, undo_actions
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.readmodel.secrecy import CAUSE_HIDDEN
from core.analysis.references.model import Kind
from core.analysis.why.answer import Mismatch
from core.analysis.why.floods import DNS, dns_symptoms
from core.analysis.why.mismatches import path_text
from core.analysis.why.node import seconds_to_eviction
from core.journal.traffic import sum_of_edges
from core.kubernetes.controllers.nodes.tainteviction import no_execute
from core.kubernetes.runtime.records import FileEdit
from core.lib.kube.manifests import configuration_of
from core.lib.kube.objects import Key, key_of
from core.lib.kube.pods import node_of
from core.lib.kube.podsummary import summary
from core.lib.kube.times import parse_timestamp
from core.lib.language import marked, tr, trc, trn
from core.lib.language.durations import span
from core.models import Cluster
from core.simulator.faults import NothingToDo
from core.web.common import hooks
from core.web.dashboard.expected_problems import without_expected
from core.web.dashboard.history.diffs import FIELDS_MAX, HIDDEN, VALUE_MAX, diff_of, diffs_of
from core.web.dashboard.inspect.explaining import linked
from core.web.dashboard.inspect.panel import Reason
from core.web.dashboard.inspect.stand_in import unpulled_workload
from core.web.dashboard.marks.timers import back_off
from core.web.dashboard.parts.subjects import overloaded_part
from core.web.dashboard.templatetags.formatting import clock
from core.web.dashboard.time_links import seconds_on_clock
from core.web.dashboard.withholding import hides_answers

PROBLEMS_MAX, INCIDENTS_SHOWN = 500, 8
PULLS_MAX = 12  # each reads a node's disk
COREDNS = "object/deployments.apps/kube-system/coredns"
NODE_CARDS_MAX = 24  # see static/js/layout/node-cards.js
RESULTS = {
    Outcome.ENDS: marked("Confirmed: on a copy of the cluster, undoing this change ends the incident within {span}."),
    Outcome.ENDS_ANYWAY: marked(
        "Not confirmed: on a copy of the cluster, the incident ends within {span} even if you undo nothing."
    ),
    Outcome.CONTINUES: marked(
        "Undoing this change is not enough: on a copy of the cluster, the incident still continues after {span}."
    ),
    Outcome.REFUSED: marked("This change could not be undone on a copy of the cluster: {message}"),
    Outcome.STOPS_WORKLOAD: marked(
        "Not a repair: on a copy of the cluster, undoing this change removes or stops {message}."
    ),
    Outcome.ADDS_PROBLEM: marked(
        "Not a repair: on a copy of the cluster, undoing this change ends the incident, but {message} then fails."
    ),
}
NO_REPAIR = {
    Action.CREATE: marked(
        "Undoing this change would only delete {kind} {name}. Fix the problem described below instead."
    ),
    Action.UPDATE: marked(
        "Undoing this change would only stop {kind} {name}. Fix the problem described below instead."
    ),
}


@isolating
def health_fields(
    view: ClusterView, problems: list[Problem], found: list[Incident], expected: Sequence[Incident] = ()
) -> dict[str, Any]:
    """Return what the top bar and the diagram show. Empty for a healthy cluster. A lab has declared the `expected`."""
    listed = problems[:PROBLEMS_MAX]
    fields = {
        "incidents": len(found),
        "problems": [_problem(each) for each in listed if each.warn_at <= view.now],
        "progressing": [_problem(each) for each in listed if each.warn_at > view.now],
    }
    failing = [each for each in problems if each.warn_at <= view.now]
    optional = {
        "tones": tones_of(view, failing),
        "failing_pods": pods_with_failures(view, failing),
        "evictions": dict(_evictions(view)) if failing else {},
        "starved": {} if view.hidden else {name: past.event.resource for name, past in view.starved.items()},
        "pulls": _pulls(view) if problems and not view.hidden else {},
        "failures": _failures(view, [*found, *expected]),
        "expected": [problem.subject for each in expected for problem in each.problems][:PROBLEMS_MAX],
        "faults": [each._asdict() for each in active_faults(view)],
    }
    return (fields if problems else {}) | {name: value for name, value in optional.items() if value}


def _evictions(view: ClusterView) -> Iterator[tuple[str, dict[str, int]]]:
    """Yield each tainted node's wait for its next eviction. A cluster that is too large for cards shows none."""
    nodes = view.objects.all("nodes")
    for node in nodes if len(nodes) <= NODE_CARDS_MAX else ():
        name, taints = key_of(node).name, no_execute(node)
        pods = [pod for pod in view.objects.all("pods") if node_of(pod) == name] if taints else []
        if left := seconds_to_eviction(pods, taints, view.now):
            start = parse_timestamp(taints[0].get("timeAdded") or node["metadata"]["creationTimestamp"])
            yield name, {"start": round(start), "due": round(view.now + left)}


def _pulls(view: ClusterView) -> dict[str, dict[str, float]]:
    """Return the back-off of the first Pods that wait for an image. Their status, and so the feed, does not have it."""
    pods = islice((pod for pod in view.objects.all("pods") if summary(pod).word.endswith("PullBackOff")), PULLS_MAX)
    return {str(key_of(pod)): {"start": wait.start, "due": wait.due} for pod in pods for wait in back_off(view, pod)}


def _failures(view: ClusterView, found: list[Incident]) -> dict[str, dict[str, float]]:
    """Return the figures of each failing Service. Cards and plots show these, so that they agree with the pane."""
    counts = {incident.problems[0].subject: incident.failed_requests for incident in found}
    figures: dict[str, dict[str, float]] = {}
    for subject in (problem.subject for incident in found for problem in incident.problems):
        kind, _, key = subject.partition("/")
        edges = incoming(view, key) if kind == "service" else []
        if edges and (percent := view.recent_traffic.failed_percent(key)):
            figures[subject] = {
                "percent": percent,
                "failed": counts.get(subject, 0),
                "millis": sum_of_edges(edges).millis,
            }
    return figures


@isolating
def incident_fields(view: ClusterView, incident: Incident, *, may_read_values: bool) -> dict[str, Any]:
    """Return an incident as `why --json` prints it. A diff never has the values of a Secret."""
    first, cause = incident.problems[0], incident.cause
    return {
        "subject": first.subject,
        "title": first.text,
        "since": incident.since,
        "failed_requests": incident.failed_requests,
        "problems": list(map(_problem, incident.problems)),
        "cause": cause and _cause(view, cause, may_read_values),
        "cause_state": incident.cause_state,
        "commands": commands_for(view, incident, steps_of(view, first.subject)),
    }


def explained_incidents(view: ClusterView, found: Sequence[Incident]) -> list[Incident]:
    """Return the incidents that the pane and the line above the diagram may explain during an exercise."""
    withheld = found if view.hidden else hooks.withheld_incidents(view.cluster, found)
    return [each for each in found if each not in withheld]


@isolating
def pane_context(
    view: ClusterView, found: list[Incident], *, may_work: bool, seen: Iterable[float] = ()
) -> dict[str, Any]:
    """Return the context of the template `incidents.html`, as JSON. Its steps would show what an exercise hides.

    An incident that existed at one of the times `seen`, and has ended since, gets an impact report.
    """
    found = [] if view.hidden else found
    explained = explained_incidents(view, found)
    shown = [_for_pane(view, incident, may_work) for incident in explained[:INCIDENTS_SHOWN]]
    unexpected = without_expected(view, ended_incidents(view, seen, found))
    ended = [_impact(view, each, may_work) for each in unexpected]
    return {"incidents": shown, "more_incidents": len(explained) - len(shown), "ended_incidents": ended}


def pane_html(cluster: Cluster, context: dict[str, Any]) -> str:
    """Render the incident pane. Empty if it has nothing to show."""
    return render_to_string("dashboard/incidents.html", context | {"cluster": cluster}) if any(context.values()) else ""


def diagram_fields(context: dict[str, Any]) -> dict[str, Any]:
    """Return the focus of each incident in the pane's context, and the changes that the timeline and charts mark."""
    causes = (each["cause"] for each in (*context["incidents"], *context["ended_incidents"]) if each["cause"])
    return {"focus": [each["focus"] for each in context["incidents"]], "marks": list(map(_mark, causes))}


def _mark(cause: dict[str, Any]) -> dict[str, Any]:
    """A chart has room only for the `label`, which is the new image if nothing else has changed."""
    label, rows = tr("Fault") if cause["action"] == Action.FAULT else tr("Change"), cause["diff"]
    if len(rows) == 1 and rows[0]["new"] and rows[0]["field"].endswith(".image"):
        label = rows[0]["new"].rpartition("/")[2]
    is_fault = cause["action"] in (Action.FAULT, Action.LOAD)
    return {"at": cause["time"], "text": cause["summary"], "label": label, "is_fault": is_fault}


def fixable_incident(view: ClusterView, incident_id: str) -> Incident:
    """Return the current incident with this ID. Raises NothingToDo if there is none, or if its cause is hidden."""
    incident = next((each for each in incidents(view) if each.id == incident_id), None)
    if hides_answers(view) or (incident and incident.cause_state == CauseState.HIDDEN):
        raise NothingToDo(tr(CAUSE_HIDDEN))
    if incident is None:
        raise NothingToDo(tr("this incident has ended"))
    return incident


def mismatch_fields(view: ClusterView, mismatch: Mismatch) -> dict[str, str]:
    """Return both ends of a mismatch, and the object to edit."""
    field = mismatch.field
    key, resource = Key(field.namespace, field.name), view.registry.find(field.resource)
    return {
        "title": f"{resource.kind if resource else field.resource} {key}",
        "object": f"{field.resource}/{key}",
        "path": path_text(field.path),
        **{name: getattr(mismatch, name) for name in ("wanted", "found", "advice")},
    }


def undoable_incident(view: ClusterView, cause_id: str) -> tuple[Incident, Change]:
    """Return the current incident that a button of the pane refers to, and its cause. Raises NothingToDo."""
    for incident in incidents(view):
        if incident.cause and incident.cause.id == cause_id and can_undo(incident.cause):
            if refusal := _undo_refusal(view, incident):
                raise NothingToDo(refusal)
            return incident, incident.cause
    raise NothingToDo(tr("this change is not the cause of a current incident"))


def result_text(result: Result) -> str:
    """Report what the test of a cause has shown."""
    return tr(RESULTS[result.outcome], span=span(result.seconds), message=result.message)


def _undo_refusal(view: ClusterView, incident: Incident) -> str:
    """Return why undoing the cause cannot be a repair, or an empty string if it can."""
    cause = incident.cause
    if cause is None or cause.action not in NO_REPAIR:
        return ""
    protected = protected_objects(view, [problem.subject for problem in incident.problems])
    return tr(NO_REPAIR[cause.action], kind=cause.kind, name=cause.name) if removes_protected(cause, protected) else ""


def _problem(problem: Problem) -> dict[str, str]:
    return {"subject": problem.subject, "name": problem.name, "symptom": problem.symptom, "target": problem.target}


def _cause(view: ClusterView, change: Change, may_read_values: bool) -> dict[str, Any]:
    revisions = [change.number] if change.action == Action.UPDATE else []
    shown = view.secret_filter.api_object if view.secret_filter else None
    diffs = diffs_of(view.cluster, revisions, is_shared=not may_read_values, offset=view.clock_offset, shown=shown)
    if revisions and change.replaced:  # its revision has no predecessor
        before, after = configuration_of(change.before), configuration_of(change.after)
        if shown:
            before, after = shown(before), shown(after)
        diffs = {change.id: diff_of(change.resource, before, after, not may_read_values)}
    rows = (row for diff in diffs.values() for row in diff if row[0] != "metadata.generation")
    lines = islice(_file_diff(change.edit, may_read_values), FIELDS_MAX) if change.edit else ()
    diff = [{"field": path, "old": old, "new": new} for path, old, new in (*rows, *lines)]
    return _change(change) | {"diff": diff, "related": list(map(_change, change.related))}


def _change(change: Change) -> dict[str, Any]:
    fields = {name: getattr(change, name) for name in ("id", "action", "kind", "namespace", "name", "actor", "time")}
    return fields | {"summary": change_text(change)}


def _file_diff(edit: FileEdit, may_read_values: bool) -> Iterator[tuple[str, str | None, str | None]]:
    if edit.before and edit.after and edit.before.mode != edit.after.mode:
        yield "mode", f"{edit.before.mode:04o}", f"{edit.after.mode:04o}"
    for row in changed_lines(edit) if edit.after else ():
        is_shown = may_read_values and is_public(edit, row)
        old, new = (line and (line[:VALUE_MAX] if is_shown else HIDDEN) for line in row[1:])
        yield tr("line {number}", number=row[0]), old, new


def _on_clock(view: ClusterView, time: float | None) -> float | None:
    return None if time is None else seconds_on_clock(time, view.cluster.started)


def _beginning(view: ClusterView, incident: Incident) -> dict[str, Any]:
    cause = incident.cause
    return {
        "cause_text": cause_text(incident),
        "cause_at": cause and _on_clock(view, cause.time),
        "report": cause.number if cause and cause.event and not view.is_past else None,
    }


def _for_pane(view: ClusterView, incident: Incident, may_work: bool) -> dict[str, Any]:
    story, failures = story_of(view, incident), incident.failures
    clauses, upcoming = linked(view, story.as_chain(view.now), incident.problems[0].subject)
    may_act = may_work and not view.is_past and incident.cause_state != CauseState.HIDDEN
    service = incident.problems[0].subject.removeprefix("service/")
    unpulled = (unpulled_workload(view, problem) for problem in incident.problems)
    key = f"{crc32(incident.id.encode()):x}"  # for the ids of elements
    return {
        **incident_fields(view, incident, may_read_values=may_work),
        **_beginning(view, incident),
        **{name: getattr(story, name) for name in ("title", "summary", "advice", "still_works", "commands")},
        "undone": [_undone(each) for each in story.undone],
        "reasons": story.reasons,
        "would_not_happen": story.would_not_happen,
        "user_impact": "" if story.user_impact == f"{story.title}." else story.user_impact,
        "id": incident.id,
        "key": key,
        "trigger_text": story.trigger,
        "is_new": incident.origin == Origin.NEW,
        "steps_title": tr("Why it failed") if incident.is_recovering else tr("Why it fails"),
        "has_worked": incident.origin != Origin.NEW or has_succeeded(view, service),
        "duration": "" if incident.since is None else span(max(0.0, view.now - incident.since)),
        "failing_since": failures and _on_clock(view, failures.start),
        "end_fault": _end_fault_label(view, incident.cause) if may_act else "",
        "unpulled_workload": next(filter(None, unpulled), "") if may_act else "",
        "can_search": may_act and not incident.is_recovering and not view.manual_roles and not hides_answers(view),
        "steps": [_step(clause, _on_clock(view, step.time)) for clause, step in zip(clauses, story.steps, strict=True)],
        "upcoming": [
            _step(reason) | {"due": step.time, "timer": tr("In {span}: {what}.", span="{time}", what=step.text)}
            for reason, step in zip(upcoming, story.next, strict=True)
        ],
        "focus": {"key": key, **_focus(view, incident, story)},
    }


def _end_fault_label(view: ClusterView, cause: Change | None) -> str:
    """Empty unless the cause is an injected fault or a manual role that is still active."""
    if cause is None or cause.action != Action.FAULT or not can_undo(cause):
        return ""
    active = {fault.target for fault in active_faults(view)} | {role.target for role in view.manual_roles}
    actions = (action for change in (cause, *cause.related) for action in undo_actions(change))
    verbs = {verb for verb, *ends in actions if active.intersection(ends)}
    if verbs == {"restart"}:
        return trc("a button", "Restart")
    if verbs == {"hand-back"}:
        return tr("Hand it back")
    return tr("End the fault") if verbs else ""


def _focus(view: ClusterView, incident: Incident, story: Story) -> dict[str, Any]:
    """An injected fault does not change the view, because the user is watching its target."""
    if incident.cause and incident.cause.action == Action.FAULT:
        return {"subjects": [], "part": "", "has_mismatch": False}
    has_requests = any(problem.source == Source.REQUESTS for problem in incident.problems)
    part = overloaded_part(view, story.focus) if has_requests else ""
    is_about_load = has_requests and not story.mismatches  # a Service brings its callers and all of its Pods
    subjects = [each for each in story.focus if not is_about_load or each.startswith("service/")]
    if {DNS, COREDNS} <= set(subjects) and dns_symptoms(view):  # the view hides the Pods that would join these two
        subjects.remove(COREDNS)
    kinds = {each.reference.kind if each.reference else "" for each in story.mismatches}
    kinds.discard(Kind.REQUEST)  # the Cluster view shows what does not fit on a node
    return {"subjects": subjects, "part": part, "has_mismatch": bool(kinds)}


def _step(reason: Reason, at: float | None = None) -> dict[str, Any]:
    return {"text": reason.text, "verdict": reason.verdict, "link": reason.link, "at": at}


def _undone(step: StoryStep) -> dict[str, Any]:
    return {"text": step.text, "verdict": step.verdict, "link": f"#{step.evidence.subject}", "at": None}


def _impact(view: ClusterView, ended: Ended, may_work: bool) -> dict[str, Any]:
    incident = ended.incident
    return _beginning(view, incident) | {
        "start": _on_clock(view, ended.start),
        "end": _on_clock(view, ended.end),
        "duration": span(ended.end - ended.start),
        "cause": incident.cause and _cause(view, incident.cause, may_work),
        "problems": [_problem(each) | {"symptom": _harm(view, ended, each)} for each in incident.problems],
    }


def _harm(view: ClusterView, ended: Ended, problem: Problem) -> str:
    if times := ended.spans.get(problem):
        start, end = (clock(seconds_on_clock(time, view.cluster.started)) for time in times)
        return tr("{symptom}, from {start} to {end}", symptom=problem.symptom, start=start, end=end)
    if problem.fault or (failures := ended.failures.get(problem.subject)) is None:
        return problem.symptom
    return trn(
        "{number} request failed in {span}",
        "{number} requests failed in {span}",
        failures.requests,
        number=floatformat(failures.requests, "0g"),
        span=span(failures.end - failures.start),
    )
