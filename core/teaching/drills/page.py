"""A drill's column on the lab page: its template context and its actions. The context has only what is revealed."""

from collections.abc import Callable
from typing import Any

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.language import tr, translate_noted
from core.linux.kernel.encoding import to_text
from core.models import LabRun
from core.simulator.engine.clock import WallClock
from core.teaching.drills import jobs, lost_checks
from core.teaching.drills.debrief_focus import fault_presentation
from core.teaching.drills.drill import DIFFICULTIES, DOMAINS
from core.teaching.drills.exam_column import exam_context
from core.teaching.drills.goal_list import (
    goal_states,
    is_diagnosis_open,
    task_score,
    unmet_text,
    without_faulty_objects,
)
from core.teaching.drills.history import debrief_history
from core.teaching.drills.outage_debrief import outage_context
from core.teaching.drills.path_output import LINES_SHOWN, excerpt, path_outputs
from core.teaching.drills.post_mortem import fenced
from core.teaching.drills.session import NOT_EVALUATED, PASSED, DrillSession
from core.teaching.drills.steps import Cause, Repair, Ticket
from core.teaching.drills.timeline import timeline_of
from core.teaching.drills.verdict import NOT_READY, RESTARTS, STAGES
from core.teaching.drills.worked_repair import worked_repair
from core.teaching.labs.study import study_links
from core.teaching.parsing.pictures import picture_urls
from core.teaching.parsing.presentation import Presentation
from core.teaching.parsing.text import html, inline_html
from core.teaching.runs.lab_run import LabSession
from core.teaching.runs.policy import DEBRIEF_HELD
from core.teaching.scripts import checks


def poll(run: LabRun) -> int | None:
    """Return the place of the run's check in the queue, and keep the server of the checks running."""
    jobs.prepare()
    lost_checks.resume(run)
    if (position := checks.position(run.pk)) is None:
        run.refresh_from_db(fields=["steps"])  # a check may have ended since the row was read
    return position


def column_context(session: DrillSession) -> dict[str, Any]:
    """Return the context of `drills/column.html`."""
    position = poll(session.run)
    session.open_exam_debrief()
    drill, result = session.drill, session.result
    say, is_live = drill.lab.translations.say, session.policy.is_live
    return {
        "is_live": is_live,
        "has_live_ended": is_live and session.policy.is_closed(WallClock().wall()),
        "cluster": session.run.cluster,
        "lab": drill.lab,
        "heading": _heading(session),
        "domain": say(DOMAINS[drill.card.domain]),
        "difficulty": say(DIFFICULTIES[drill.card.difficulty]),
        "presentation": _presentation(session),
        "result": result,
        "waived": [kind for kind, record in session.run.steps.items() if record.get("is_waived")],
        "backups": [f"~{to_text(path)}" for path in session.record(Ticket.kind).backups],
        "ticket": html(say(drill.ticket.text), _pictures(session)),
        "hints": [html(say(hint), _pictures(session)) for hint in drill.ticket.hints[: result.hints]],
        "has_more_hints": result.hints < len(drill.ticket.hints),
        "diagnosis": _diagnosis(session) if session.has_diagnosis and not is_live else None,
        "repair": _repair(session) | {"is_checking": position is not None, "position": position},
        "debrief": _debrief(session) if result.has_debrief else None,
        "outage": outage_context(session, lambda text: inline_html(say(text))),
        "held": say(DEBRIEF_HELD) if session.is_debrief_held else "",
        "study": study_links(drill.lab.name) if _needs_study(session) else None,
        "exam": exam_context(session),
    }


def _presentation(session: DrillSession) -> Presentation:
    drill, result = session.drill, session.result
    offered = session.record(Cause.kind).offered if result.has_debrief and not result.is_task else ()
    for choice in (each for each in offered if drill.cause.objects[0] in (each, each.partition(" -n ")[0])):
        view = ClusterView.of(session.run.cluster)
        return fault_presentation(view, choice, drill.lab.beginning.objects, is_repaired=result.is_repaired)
    ticket = drill.ticket.presentation
    return Presentation(ticket.layout, "overview") if session.exam_task else ticket


def _needs_study(session: DrillSession) -> bool:
    """The links hint at the solution, so graded work gets them only when nothing is left to earn."""
    result = session.result
    if result.is_repaired or session.is_debrief_held or session.policy.is_live:
        return False
    if session.exam_task:
        return result.has_debrief
    return result.is_finished or (bool(result.checks) and not session.is_assigned)


def _heading(session: DrillSession) -> str:
    """A title would tell the candidate of an exam where to look."""
    if session.exam_task and not session.result.has_debrief:
        return tr("Task {number}", number=session.exam_task.number)
    return session.drill.lab.translations.say(session.drill.lab.title)


def _pictures(session: DrillSession) -> dict[str, str]:
    return picture_urls(session.drill.lab.pictures, session.run.cluster.name)


def _diagnosis(session: DrillSession) -> dict[str, Any]:
    cause, seed, say = session.drill.cause, session.drill.card.seed, session.drill.lab.translations.say
    record = session.record(Cause.kind)
    if record.given is not None:
        choice, chosen = cause.chosen(record.given, seed)
        return {"object": choice, "cause": html(say(chosen))}
    if session.are_choices_hidden:
        return {"is_hidden": True}
    groups: dict[str, list[tuple[str, str]]] = {}
    for choice in sorted(record.offered, key=lambda each: (" -n " not in each, each.partition(" -n ")[2])):
        name, _, namespace = choice.partition(" -n ")
        group = tr("Namespace {name}", name=namespace) if namespace else tr("Cluster")
        groups.setdefault(group, []).append((choice, name))
    return {
        "text": html(say(cause.text), _pictures(session)),
        "groups": groups,
        "causes": [html(say(each)) for each in cause.choices(seed)],
    }


def _repair(session: DrillSession) -> dict[str, Any]:
    say = session.drill.lab.translations.say
    stage, *problems = session.record(Repair.kind).verdict or [""]
    goals = [goal._replace(name=inline_html(goal.name)) for goal in goal_states(session)]
    if hides_cause := is_diagnosis_open(session):
        goals = [without_faulty_objects(goal, session.drill) for goal in goals]
    own = {goal.say: unmet_text(session, goal) for goal in session.drill.repair.criteria.conditions}
    unmet = {goal.say: goal for goal in reversed(goals)}
    if session.drill.card.is_task:  # its goals have their own list
        problems = [each for each in problems if each not in own]
    score = task_score(session, goals) if session.drill.card.is_task else None
    fails_only_last = list(session.record(Repair.kind).failures) == [str(len(goals) - 1)]
    return {
        "is_restored": session.drill.card.is_outage and fails_only_last and {NOT_READY, RESTARTS}.isdisjoint(problems),
        "score": score,
        "text": html(say(session.drill.repair.text), _pictures(session)),
        "has_passed": stage == PASSED,
        "has_met_goals": any(session.record(Repair.kind).met),
        "is_unknown": stage == NOT_EVALUATED,
        "stage": translate_noted(STAGES.get(stage, "")),
        "problems": [(html(own.get(each) or translate_noted(each)), unmet.get(each)) for each in problems],
        "notes": [translate_noted(each) for each in session.record(Repair.kind).notes if stage],
        "has_names": not hides_cause and any(goal.name for goal in session.drill.repair.criteria.wants),
        "goals": [(goal, html(goal.text), score and score.goals[goal.number - 1]) for goal in goals],
    }


def _debrief(session: DrillSession) -> dict[str, Any]:
    say = session.drill.lab.translations.say
    path = [
        {
            "command": _commands(clue.run),
            "excerpt": excerpt(output, clue.shows, LINES_SHOWN),
            "output": output,
            "finding": html(say(clue.say)),
        }
        for clue, output in path_outputs(session.run.cluster, session.drill.debrief.path)
    ]
    return _solution(session) | {"path": path, "history": debrief_history(session.run)}


def _commands(text: str) -> str:
    """Render a code block with *Run in terminal*."""
    return html(fenced(text, language="sh")) if text else ""


def review_context(session: DrillSession) -> dict[str, Any]:
    """Return the solution and the timeline so far, for the staff of a class. It does not open the debrief."""
    return {"solution": _solution(session), "timeline": timeline_of(session.run)}


def _solution(session: DrillSession) -> dict[str, Any]:
    drill, say = session.drill, session.drill.lab.translations.say
    return {
        "object": "" if drill.card.is_task else drill.cause.objects[0],
        "cause": "" if drill.card.is_task else html(say(drill.cause.cause)),
        "text": html(say(drill.debrief.text), _pictures(session)),
        "path": [(html(f"~~~~\n{clue.run}\n~~~~"), html(say(clue.say))) for clue in drill.debrief.path],
        "repair": _commands(worked_repair(drill.scripts)),
        "prevention": html(say(drill.debrief.prevention)),
    }


def _action(method: Callable[[DrillSession], None]) -> Callable[[LabSession, list[str]], object]:
    return lambda session, _: method(DrillSession(session.run, session.lab))


def _diagnose(session: LabSession, answers: list[str]) -> None:
    """The form has the object before the cause."""
    DrillSession(session.run, session.lab).diagnose(" ".join(reversed(answers)))


ACTIONS: dict[str, Callable[[LabSession, list[str]], object]] = {
    "hint": _action(DrillSession.hint),
    "answer": _diagnose,
    "check": _action(DrillSession.check),
    "abandon": _action(DrillSession.abandon_repair),
    "debrief": _action(DrillSession.open_debrief),
    "over": _action(DrillSession.start_over),
}
"""The learner's actions, by the last segment of their URL."""
