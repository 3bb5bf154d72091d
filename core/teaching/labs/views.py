"""The views of the lab catalog and the lab page.

The lab page is the dashboard with one more column. The browser requests that column again after each action of the
student, and after each change in the cluster that can affect the step.
"""

from collections.abc import Callable
from contextlib import suppress
from functools import cache, partial
from hashlib import sha256
from typing import Any, NamedTuple

import orjson
from django.http import Http404, HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.utils.cache import get_conditional_response
from django.views.decorators.csrf import ensure_csrf_cookie
from django.views.decorators.http import require_GET, require_POST

from core.journal.events import KINDS
from core.lib.instance import paths
from core.lib.language import language, tr, translate_noted
from core.models import Cluster, LabRun
from core.simulator.engine.creation import clusters
from core.simulator.engine.history.clusterfile import SUFFIX
from core.simulator.engine.lifecycle import suspension
from core.teaching.authoring.solutions.preparation import cancel
from core.teaching.exercise_format.answer_types import BadAnswer, Number, Order, Say
from core.teaching.exercise_format.loading.private_uploads import check_visible, visible
from core.teaching.exercise_format.loading.registry import UnknownLab, lab_catalog, lab_named, practice_edition
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.exercise_format.model.requirements import check_installed
from core.teaching.exercise_format.model.step import Step, StepResult, StepStatus
from core.teaching.exercise_format.steps import ActStep, Diagnose
from core.teaching.exercise_format.steps.act import command_goals
from core.teaching.expressions.cel_context import Mark
from core.teaching.expressions.inputs import TERMINAL
from core.teaching.labs import preparation, step_state
from core.teaching.labs.feedback import without_answers
from core.teaching.labs.forms import DraftForm, StepActionForm, parse_index
from core.teaching.labs.lab_list import lab_list
from core.teaching.labs.lab_references import lesson_text
from core.teaching.labs.next_item import NextItem
from core.teaching.labs.page import page_of
from core.teaching.labs.reconciliation import drawn_reconciliation
from core.teaching.labs.sequence import diagnosed_subject, judged_position, with_explanation
from core.teaching.labs.step_state import StepState
from core.teaching.labs.study import study_links
from core.teaching.parsing.controls import CONTROLS, mentioned_controls
from core.teaching.parsing.pictures import picture_urls
from core.teaching.parsing.text import html, inline_html
from core.teaching.runs import goal_checks, submissions
from core.teaching.runs.first_try import first_try_of
from core.teaching.runs.lab_run import CheckpointGone, LabSession
from core.teaching.runs.points import awaits_grading, maximum_of, points_of, step_points
from core.teaching.runs.progress import progress_of
from core.teaching.runs.records import Fact, Record, counts_as_supplied, has_passed
from core.teaching.runs.result import is_finished, lab_of
from core.teaching.runs.shuffling import shuffled
from core.teaching.runs.untested import UntestedPrediction
from core.teaching.scripts import jobs
from core.teaching.topics.topics import INTRODUCTION, topic_of
from core.web.common.access import staff
from core.web.common.access.visitor import Visitor, visitor_of
from core.web.common.found import cluster_named
from core.web.common.pages import in_a_lane
from core.web.common.security import HtmxHttpRequest
from core.web.dashboard import gallery
from core.web.dashboard.api.copies import PACKED
from core.web.dashboard.feed.compact import COMPACT
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.views.dashboard import context_of

ANY_CHANGE = "*"
PredictionRow = tuple[Fact | UntestedPrediction, str, str]  # with the given and the correct answer in words


class StepMarker(NamedTuple):
    """A step in the progress bar. `seen` says that the student has visited it and can return to it."""

    place: int
    title: str
    standing: str
    seen: bool
    here: bool


@ensure_csrf_cookie
@require_GET
def labs(request: HtmxHttpRequest) -> HttpResponse:
    """Show the lab catalog, and the errors of invalid labs."""
    catalog = lab_catalog()
    progress = lab_list(visible(request, catalog.labs), progress_of(request))
    return render(request, "labs/labs.html", {"progress": progress, "problems": visible(request, catalog.problems)})


@require_POST
def begin(request: HttpRequest, lab: str) -> HttpResponse:
    """Create a cluster for a new run, and redirect to its lab page."""
    try:
        check_visible(request, lab)
        found = lab_named(lab)
    except UnknownLab as error:
        return HttpResponse(str(error), "text/plain", 404)
    if (response := page_of(found).begin(request, found)) is not None:
        return response
    try:
        return redirect("lab", start_lab(found).cluster.name)
    except clusters.BadCluster as error:
        return HttpResponse(
            tr("cannot start the lab {lab!r}: {why}", lab=lab, why=translate_noted(str(error))), "text/plain", 409
        )


def start_lab(lab: Lab, edition: str = "") -> LabRun:
    """Start a run outside a class. `edition` has a lab that no catalog lists. Raises BadCluster."""
    check_installed(lab.requires, lab.name)
    seed = 1 + LabRun.objects.filter(lab=lab.name).count()  # so that each run differs
    edition = edition or practice_edition(lab.name)
    cluster = gallery.begin_with_free_name(lab.beginning, lab.name, seed)
    session = LabSession(LabRun.objects.create(cluster=cluster, lab=lab.name, edition=edition), lab)
    session.note_old_files(session.home_files)
    return session.run


@ensure_csrf_cookie
@require_GET
def lab_page(request: HttpRequest, name: str) -> HttpResponse:
    """Show the dashboard with the lab beside it."""
    session = _viewed_session(request, name)
    session.take_waivers()
    return render_page(request, session)


@in_a_lane
@require_GET
def step(request: HttpRequest, name: str) -> HttpResponse:
    """Return the lab column for htmx, or 304 if it has not changed."""
    run = _run_of(_cluster(request, name))
    digest = step_state.cached_digest(run)
    if digest is None or (response := get_conditional_response(request, tag := _etag(request, digest))) is None:
        session, state, digest = step_state.check(run, is_read_only=_is_read_only(visitor_of(request), run.cluster))
        tag = _etag(request, digest)
        response = get_conditional_response(request, tag) or column(request, session, state=state)
    response.headers["ETag"], response.headers["Cache-Control"] = tag, "private, no-cache"
    response.headers["Step-Digest"] = digest
    return response


def step_digest(cluster: Cluster, visitor: Visitor) -> str:
    """Return the `Step-Digest` that `step` would send. Raises Http404 if the cluster has no lab run."""
    run = _run_of(cluster)
    return step_state.cached_digest(run) or step_state.check(run, is_read_only=_is_read_only(visitor, cluster))[2]


def _cluster(request: HttpRequest, name: str) -> Cluster:
    """Return the cluster, awake. The permission check has just read that of a student."""
    own = visitor_of(request).own_cluster
    if own is None or own.name != name:
        return cluster_named(name)
    suspension.touch(own)
    return own


def _etag(request: HttpRequest, digest: str) -> str:
    """The tag is the same in every web process."""
    work, member = visitor_of(request).work, visitor_of(request).member
    reader = (
        language(),
        request.META.get("CSRF_COOKIE"),
        work and (work.word, work.override, work.is_excused),
        member and member.enrollment.word,
    )
    return f'"{sha256(repr((digest, reader, _templates_modified())).encode()).hexdigest()}"'


@cache
def _templates_modified() -> int:
    """An upgrade changes this time, so that browsers drop the columns that they have cached."""
    return max(path.stat().st_mtime_ns for path in paths.TEMPLATES.rglob("*.html"))


@require_POST
def do(request: HtmxHttpRequest, name: str, action_name: str) -> HttpResponse:
    """Perform one of `ACTIONS`. A form that was submitted before htmx had loaded gets a whole page."""
    session, problem = session_of(cluster_named(name)), ""
    actions = page_of(session.lab).actions(ACTIONS)
    if action_name not in actions:
        return HttpResponse(f"unknown action {action_name!r}; choose from: {', '.join(actions)}", "text/plain", 404)
    form = StepActionForm(request.POST)
    if form.is_for(session.run.step):
        try:
            actions[action_name](session, form.cleaned_data["answer"])
        except (BadAnswer, CheckpointGone) as error:
            problem = session.lab.translations.say(error.args[0])
    session.take_waivers()
    if request.htmx:
        return column(request, session, problem)
    return render_page(request, session, problem) if problem else redirect("lab", name)


def render_page(request: HttpRequest, session: LabSession, problem: str = "") -> HttpResponse:
    """Render the whole lab page."""
    context = context_of(request, session.run.cluster) | column_context(session) | _links(request, session)
    context |= _reconciliation(request, session)
    context |= {"problem": problem, "column_template": page_of(session.lab).template}
    return render(request, "labs/desk.html", context, status=400 if problem else 200)


@require_POST
def draft(request: HttpRequest, name: str) -> HttpResponse:
    """Store the text that the student is typing."""
    session = session_of(cluster_named(name))
    try:
        session.write(DraftForm.read(request.POST)["answer"])
    except BadAnswer as error:
        return HttpResponse(session.lab.translations.say(error.args[0]), "text/plain", 400)
    return HttpResponse(status=204)


@require_GET
def hand_in(request: HttpRequest, name: str) -> HttpResponse:
    """Download the run as a submission."""
    session = _viewed_session(request, name)
    headers = {"Content-Disposition": f'attachment; filename="{name}{SUFFIX}"', "Cache-Control": "no-store"}
    return HttpResponse(submissions.create_submission(session), PACKED, headers=headers)


def column(
    request: HttpRequest, session: LabSession, problem: str = "", state: StepState | None = None
) -> HttpResponse:
    """Render the lab column. Pass `state` if the step has just been judged."""
    template = page_of(session.lab).template
    context = column_context(session, state) | _links(request, session) | _reconciliation(request, session)
    return render(request, template, context | {"problem": problem})


def _reconciliation(request: HttpRequest, session: LabSession) -> dict[str, str]:
    """Describe the reconciliation that the step draws, without the values that the visitor may not read."""
    if not (named := session.step.presentation.reconciliation):
        return {}
    view = as_seen(session.cluster_view, visitor_of(request).rights(session.run.cluster.name))
    return {"reconciliation": orjson.dumps(drawn_reconciliation(view, named)).decode()}


def _links(request: HttpRequest, session: LabSession) -> dict[str, Any]:
    """Where the visitor can go from here."""
    work = visitor_of(request).work
    if work is None and (reviewed := staff.work_with(session.run.cluster.name)):
        return {"reviewed": reviewed}
    following = NextItem(request, session.lab.name)
    if work is None and session.lab.drill is None and session.step is session.lab.steps[-1]:
        following.prepare()
    return {"work": work, "following": following}


def lock_predictions(name: str) -> None:
    """Lock the predictions whose answers the cluster `name` shows now, before a reset removes that history."""
    with suppress(Http404):
        session_of(cluster_named(name)).lock_predictions()


def session_of(cluster: Cluster) -> LabSession:
    """Return the session of the cluster's lab run. Raises Http404 if it has none."""
    run = _run_of(cluster)
    return LabSession(run, lab_of(run))


def _viewed_session(request: HttpRequest, name: str) -> LabSession:
    run = _run_of(cluster_named(name))
    return LabSession(run, lab_of(run), is_read_only=_is_read_only(visitor_of(request), run.cluster))


def _is_read_only(visitor: Visitor, cluster: Cluster) -> bool:
    return cluster.guest and visitor.is_read_only(cluster.name)


def _run_of(cluster: Cluster) -> LabRun:
    if run := LabRun.of(cluster):
        return run
    raise Http404


def column_context(session: LabSession, state: StepState | None = None) -> dict[str, Any]:
    """Return the template context of the lab column."""
    if (context := page_of(session.lab).context(session)) is not None:
        return context | {"hidden_controls": _hidden_controls(session)}
    state = state or step_state.judge(session)
    record = session.record(session.step)
    assert record is not None, "a step where somebody is has begun"
    question = getattr(session.step, "question", None)
    say, pictures = partial(lesson_text, session.lab), picture_urls(session.lab.pictures, session.run.cluster.name)
    is_shown = record.is_supplied and isinstance(session.step, ActStep)  # a question's result can give its answer away
    is_in_cluster = record.has_work() or state.verdict.standing == StepStatus.PASSED
    is_done = record.revealed is not None or (is_in_cluster and (record.passed is not None or is_shown))
    is_last = session.run.step + 1 == len(session.lab.steps)
    hides_answers = session.policy.is_graded or _is_assigned_upload(session.run)
    if any(step.setup or command_goals(step) for step in session.lab.steps):
        jobs.prepare()
    return {
        "cluster": session.run.cluster,
        "lab": session.lab,
        "place": session.run.step,
        "step": session.step,
        "text": html(say(session.step.text), pictures),
        "result": with_explanation(html(say(session.step.result), pictures)) if is_done else "",
        "diagnosed_subject": diagnosed_subject(session, record),
        "judged_position": judged_position(session, state),
        "last_hint": html(say(session.step.hints[-1]), pictures) if is_shown and session.step.hints else "",
        "preparation": preparation.context_of(session, record),
        "hidden_controls": _hidden_controls(session),
        "opens_timeline": "timeline" in _step_controls(session),
        "verdict": without_answers(state.verdict) if hides_answers else state.verdict,
        "revisit_notice": state.revisit_notice,
        "measurements": state.measurements,
        "can_check": session.can_check,
        "check_position": state.check_position,
        "record": record,
        "shows_setup": _shows_setup(session, record),
        "game_day": state.panel,
        "question": question and shuffled(question, session.run),
        "is_untried_question": bool(question) and record.given is None and not (record.hints or session.step.setup),
        "locked": state.locked,
        "answer_attempts": _answer_attempts(session),
        "teacher_faults": state.teacher_faults,
        "triggers": _triggers(session),
        "points": _points(session),
        "first_try": first_try_of(session.run, session.lab),
        "study": study_links(session.lab.name) if _has_missed_objective(session, state) else None,
        "is_finished": is_finished(session.run, session.lab),
        "parts": sorted(session.cluster_view.parts) if isinstance(session.step, Diagnose) else (),
        "laid_out": question.answer.laid_out(record.given) if question and isinstance(question.answer, Order) else None,
        "written": record.given if record.draft is None else record.draft,
        "hints": [html(say(hint), pictures) for hint in session.step.hints[: record.hints]],
        **_predictions(session, state, record.began),
        "marks": [mark_of(session, place, step) for place, step in enumerate(session.lab.steps)],
        "previous_place": _previous_place(session),
        "is_last": is_last,
        "leads_to_challenge": session.lab.name == INTRODUCTION,
        "outcomes": [inline_html(say(each)) for each in session.lab.outcomes] if is_last else [],
        "started": session.run.cluster.started,
    }


def _predictions(session: LabSession, state: StepState, began: Mark) -> dict[str, list[PredictionRow]]:
    """Sort the results by their place on the page. Below another question, a result would read as its answer.

    A result from before the step is left out. The prediction's own step still shows it.
    """
    question = getattr(session.step, "question", None)
    places: dict[str, list[PredictionRow]] = {"new_facts": [], "facts_before_question": []}
    for fact in state.facts:
        row = (fact, *_compared(fact, session.lab.translations.say))
        if fact.question is question or (question is None and (fact.seq, fact.time) > (began.seq, began.time)):
            places["new_facts"].insert(0, row)
        elif fact.seq > began.seq:
            places["facts_before_question"].insert(0, row)
    for untested in state.untested:
        is_below = question is None or untested.question is question
        guess_text = untested.question.answer.tell(untested.given, session.lab.translations.say)
        places["new_facts" if is_below else "facts_before_question"].append((untested, guess_text, ""))
    return places


def _previous_place(session: LabSession) -> int | None:
    """Return the place of the nearest earlier step that the student has visited."""
    earlier = enumerate(session.lab.steps[: session.run.step])
    return max((place for place, step in earlier if step.id in session.run.steps), default=None)


def _has_missed_objective(session: LabSession, state: StepState) -> bool:
    """Whether a game day has finished runs, none of which has passed."""
    panel = state.panel or {}
    return bool(panel.get("runs") or panel.get("sides")) and not has_passed(session.run.steps[session.step.id])


def _shows_setup(session: LabSession, record: Record) -> bool:
    """The commands that break something would solve the step's puzzle."""
    step = session.step
    if step.setup is None or step.setup.is_hidden or step.setup.is_implicit or record.setup is None:
        return False
    return not step.hides_cause or record.passed is not None


def _hidden_controls(session: LabSession) -> list[str]:
    """Return the controls that neither the lab nor a begun step lists, and that the current step does not name."""
    begun = (step for step in session.lab.steps if step.id in session.run.steps)
    needed = {*session.lab.controls, *(name for step in begun for name in step.controls)}
    needed |= _step_controls(session)
    return [name for name in CONTROLS if name not in needed]


def _step_controls(session: LabSession) -> set[str]:
    needed = {*session.step.controls, *mentioned_controls(session.step.text, *session.step.hints)}
    if has_passed(stored := session.run.steps.get(session.step.id, {})) or counts_as_supplied(stored):
        needed |= mentioned_controls(session.step.result)
    return needed


def _answer_attempts(session: LabSession) -> int | None:
    return session.policy.answer_attempts if session.policy.limits_answers(session.step) else None


def _triggers(session: LabSession) -> str:
    """Return the resources and journal kinds that the step has read, or `ANY_CHANGE` if the feed omits some of them."""
    inputs = session.inputs
    is_in_feed = inputs.resources <= COMPACT.keys() and not any(KINDS[k].fine for k in inputs.kinds if k in KINDS)
    if inputs.is_volatile or inputs.home or session.run.fog or not is_in_feed:
        return ANY_CHANGE
    return " ".join(sorted(inputs.resources | inputs.kinds) + [TERMINAL] * bool(inputs.command))


def _points(session: LabSession) -> dict[str, Any]:
    run, lab = session.run, session.lab
    return {
        "step": step_points(session.step, run.steps[session.step.id]),
        "total": points_of(run, lab),
        "maximum": maximum_of(lab),
        "ungraded": sum(awaits_grading(step, run.steps.get(step.id, {})) for step in lab.steps),
    }


def mark_of(session: LabSession, place: int, step: Step) -> StepMarker:
    """Return the progress marker of a step."""
    record = session.record(step)
    stored = session.run.steps.get(step.id, {})
    standing: str = StepStatus.PASSED if has_passed(stored) else StepStatus.OPEN
    if counts_as_supplied(stored):
        standing = "supplied" if stored.get("revealed") is None else "revealed"
    return StepMarker(
        place, session.lab.translations.say(step.heading), standing, record is not None, place == session.run.step
    )


def _compared(fact: Fact, say: Say) -> tuple[str, str]:
    """Return the prediction and the correct answer, in the reader's language."""
    return fact.question.answer.tell(fact.given, say), fact.question.answer.tell(fact.truth.value, say)


def _answer(session: LabSession, answers: list[str]) -> StepResult:
    text, question = " ".join(answers), getattr(session.step, "question", None)
    if question and isinstance(question.answer, Number):  # its unit may be typed as it is shown
        text = question.answer.bare(text, session.lab.translations.say)
    return session.answer(text)


def _to(session: LabSession, answers: list[str]) -> None:
    session.go_to(next((place for place in map(parse_index, answers) if place is not None), session.run.step))


ACTIONS: dict[str, Callable[[LabSession, list[str]], object]] = {
    "answer": _answer,
    "on": lambda session, _: session.go_on(),
    "to": _to,
    "hint": lambda session, _: session.hint(),
    "over": lambda session, _: session.start_over(),
    "prepare": partial(preparation.request, completes=False),
    "supply": partial(preparation.request, completes=True),
    "cancel": lambda session, _: cancel(session),
    "check": lambda session, _: goal_checks.request_check(session),
}
"""The student's actions, by the last segment of their URL."""


def _is_assigned_upload(run: LabRun) -> bool:
    """Its feedback could show an answer that the teacher grades."""
    return bool(run.edition) and topic_of(run.lab) is None
