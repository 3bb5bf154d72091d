"""Chooses the one problem that the line above the diagram describes, and assembles the report that contains it."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import replace
from typing import Any

from core.analysis.incidents.detection import detect, failing, with_cached_reads
from core.analysis.incidents.disabled_loops import remedy, statement
from core.analysis.incidents.grouping import Incident, incidents
from core.analysis.incidents.held_gaps import subjects_of
from core.analysis.incidents.problem import Problem, Source
from core.analysis.incidents.story import story_of
from core.analysis.incidents.tones import tones_of
from core.analysis.incidents.typed_call import last_failure
from core.analysis.incidents.undone_work import effects, undone_work
from core.analysis.incidents.user_impact import harm_to_users, is_harmless, is_machine_down, reasons_text, recovery_text
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.isolation import isolating
from core.analysis.why.answer import Verdict
from core.analysis.why.formatting import capitalized, sentence
from core.analysis.why.outlook import Outlook, of_component, of_members, of_nodes, of_subject
from core.lib.impairments import ETCD, IMPAIRMENTS, PARTITION
from core.lib.kube import unreadable
from core.lib.language import tr
from core.linux.network.objects import POLICIES
from core.simulator.engine.history.skips import active_skip
from core.simulator.engine.loop.clock_changes import SKIP_SECONDS_MAX
from core.web.dashboard.expected_problems import needs_no_repair, split_expected
from core.web.dashboard.failure_stages import stages_of
from core.web.dashboard.incident_reports import (
    diagram_fields,
    explained_incidents,
    health_fields,
    pane_context,
    pane_html,
)
from core.web.dashboard.object_notices import reported_notices
from core.web.dashboard.time_links import seconds_on_clock

SUBJECTS_MAX = 40
TRAFFIC_SECONDS = 15
SKIP_MARGIN = 2.0  # seconds

Tracker = Callable[[ClusterView, list[Incident]], Sequence[float]]
"""Notes the current incidents, and returns the times at which to look for those that have ended."""


@isolating
def outlook_of(view: ClusterView, found: Sequence[Incident] | None = None) -> Outlook | None:
    """Describe the first incident. None if there is none, or if an exercise hides a part of the cluster."""
    if found is None:
        unexpected, _ = split_expected(view, failing(view))
        found = incidents(view, unexpected)
    found = explained_incidents(view, found)
    if not found:
        return None
    if text := recovery_text(found[0]):
        detail = tr("The cause has ended, but the figures still include earlier requests.")
        return Outlook(found[0].problems[0].subject, f"{text}.", detail)
    problems = sorted(found[0].problems, key=lambda each: min(each.source, Source.OBJECT))  # their timers matter most
    if any(each.source == Source.SILENT_NODE for each in problems):
        problems += [each for other in found[1:] for each in other.problems if each.source == Source.SILENT_NODE]
    outlook = next(filter(None, _by_urgency(view, problems)), None)
    if outlook is None:
        return None
    if problems[0].source == Source.REQUESTS:
        outlook = _of_requests(view, found[0], outlook)
    return _with_consequences(view, found[0], problems[0], outlook)


def _with_consequences(view: ClusterView, incident: Incident, first: Problem, outlook: Outlook) -> Outlook:
    """Add what a part leaves undone, or else what stops without it, and how that affects users."""
    has_own_detail = first.source not in (Source.CONTROL_PLANE, Source.COMPONENT) or first.target == ETCD
    room = 1 if has_own_detail else 2  # sentences
    consequences = [clause.text for clause in undone_work(view, incident.problems)[:room]]
    is_effect_obvious = first.target == ETCD or is_machine_down(view, first)
    if not consequences and not is_effect_obvious:
        consequences = list(effects(view, incident.problems))[:1]
    harm = "" if first.source == Source.REQUESTS else harm_to_users(view, incident)
    if consequences and not harm and is_harmless(view, incident):
        harm = tr("Users are not affected.")
    detail = outlook.detail if has_own_detail or not consequences else ""
    sentences = detail, *consequences, harm, reasons_text(view, incident)
    return replace(outlook, detail=" ".join(filter(None, sentences)))


def _of_requests(view: ClusterView, incident: Incident, outlook: Outlook) -> Outlook:
    story = story_of(view, incident)  # the Service's own explanation changes with each probe
    if not story.steps:
        return replace(outlook, detail=story.cause)
    upcoming = story.next[0].seen_from(view.now) if story.next else None
    step = min(story.steps, key=lambda each: each.verdict == Verdict.HOLDS)
    may_be_intended = any(each.field.resource == POLICIES for each in story.mismatches)  # a lab shows only this line
    detail = f"{step.text} {story.advice}" if may_be_intended else step.text
    return replace(outlook, detail=detail, next=upcoming)


def _by_urgency(view: ClusterView, problems: Sequence[Problem]) -> Iterator[Outlook | None]:
    """Silent nodes are described together. Once their timers have run out, they come after the other problems."""
    silent = frozenset(each.subject for each in problems if each.source == Source.SILENT_NODE)
    nodes = of_nodes(view, [subject.removeprefix("node/") for subject in silent])
    for problem in problems[: len(silent) + SUBJECTS_MAX]:
        if problem.source == Source.SILENT_NODE:
            yield nodes if nodes and nodes.seconds is not None else None
        elif problem.source == Source.MEMBER:
            yield from of_members(view)
        elif problem.source == Source.FAULT:
            yield nodes or _of_fault(view, problem)
        elif problem.has_disabled_loops:
            waiting = (subject for gap in problem.gaps for subject in subjects_of(gap))
            headline = sentence(statement(view, problem))
            yield Outlook(next(waiting, problem.subject), headline, next=remedy(view, problem))
        elif problem.target in view.parts:
            yield of_component(view, view.parts[problem.target]) or of_subject(view, problem.subject)
        else:
            yield of_subject(view, problem.subject, silent if problem.source != Source.CONTROL_PLANE else ())
    yield nodes
    yield from (Outlook(problem.subject, f"{problem.text}.") for problem in problems)


def _of_fault(view: ClusterView, problem: Problem) -> Outlook:
    if problem.fault == PARTITION:
        one, other = next(sorted(ends) for ends in view.cuts if problem.target in ends)
        return Outlook(problem.subject, tr("{one} is partitioned from {other}.", one=one, other=other))
    detail = capitalized(problem.symptom) if problem.fault in IMPAIRMENTS else problem.text
    return Outlook(f"fault/{problem.target}", tr("An injected fault is active."), detail)


def report_of(
    view: ClusterView, *, may_work: bool, seen: Sequence[float] = (), track: Tracker | None = None
) -> dict[str, Any]:
    """Return all that the dashboard shows of a cluster's problems: the line, the top bar's list and the pane."""
    with unreadable.collecting() as met:
        fields = _report(view, may_work=may_work, seen=seen, track=track)
    gaps = {} if view.is_past else view.simulator_gaps  # past Events would cost a query
    names = list(dict.fromkeys([*met, *gaps.values()]))
    return fields | {"unreadable": names} if names else fields


@isolating
def _report(view: ClusterView, *, may_work: bool, seen: Sequence[float], track: Tracker | None) -> dict[str, Any]:
    view = with_cached_reads(replace(view, is_shared=not may_work))
    problems = detect(view)
    overdue = [problem for problem in problems if problem.warn_at <= view.now]
    found, expected = (incidents(view, each) for each in split_expected(view, overdue))
    line = outlook_fields(view, found)
    fields = line | health_fields(view, problems, found, expected)
    if stages := stages_of(view, line, found, expected):
        fields["stages"] = stages
    if recovered := view.recoveries.edges:
        fields["ended_outages"] = [[*ends, time] for ends, time in sorted(recovered.items())]
    if failure := last_failure(view):
        fields["typed_call"] = {"id": failure.seq, "title": failure.title}
    if notices := reported_notices(view, {problem.subject for problem in overdue}):
        fields["notices"] = notices
    context = pane_context(view, found, may_work=may_work, seen=track(view, found) if track else seen)
    if pane := pane_html(view.cluster, context):
        fields |= diagram_fields(context) | {"pane": pane, "at": seconds_on_clock(view.now, view.cluster.started)}
        fields["explained"] = len(context["incidents"]) + context["more_incidents"]
    if pane or (expected and not view.hidden):
        explained = [problem for each in explained_incidents(view, found + expected) for problem in each.problems]
        fields["marked"] = tones_of(view, explained)
    return fields


def outlook_fields(view: ClusterView, found: Sequence[Incident] | None = None) -> dict[str, Any]:
    """Return what the dashboard and the text view show. Empty without a problem.

    `due` is a cluster time, and `skip_to` is in seconds since the cluster started.
    """
    outlook = outlook_of(view, found)
    if outlook is None:
        return {}
    fields: dict[str, Any] = {"subject": outlook.subject, "headline": outlook.headline, "detail": outlook.detail}
    if outlook.next is None:
        return fields
    is_advice = outlook.seconds is None
    if is_advice and needs_no_repair(view, outlook.subject):
        return fields
    fields["next"] = outlook.next.sentence
    if outlook.seconds is None or view.is_past:
        return fields
    fields |= {"event": outlook.next.text, "due": view.now + outlook.seconds}
    if active_skip(view.cluster):
        return fields | {"is_skipping": True}
    # A running clock slows down in time for you to watch the event. A paused clock stops when it has happened.
    seconds = outlook.seconds + (SKIP_MARGIN if view.cluster.paused else -SKIP_MARGIN)
    if SKIP_MARGIN <= seconds <= SKIP_SECONDS_MAX:
        fields["skip_to"] = round(view.now + seconds - view.cluster.started)
    return fields
