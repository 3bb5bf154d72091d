"""Keeps a platform's scores equal to the gradebook.

Each round compares the two for the classes that were active lately. A periodic resync compares all classes, so no way of
changing a grade has to remember the platform.
"""

import logging
from collections.abc import Iterator, Sequence
from itertools import product

from django.db import transaction
from django.db.models import F, Q, QuerySet

from core.models import Assignment, Course, Identity, IdentityProvider, OutgoingScore, ResourceLink, Week
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.campus import grade_service, maximum_grades, remedies
from core.teaching.campus.active_classes import active_between
from core.teaching.campus.endpoints import EndpointError
from core.teaching.classes.grading import gradebook, week_grades
from core.teaching.classes.grading.grades import Grade, minutes_late

logger = logging.getLogger(__name__)

ROUND_EVERY = 15  # wall seconds
ROUND_SECONDS = 30  # of sending, after which a round starts no further request
LEASE_SECONDS = 60  # after which the round of a killed worker is repeated
BACKOFF_MAX = 900
ACTIVE_SECONDS = 600  # for which a class counts as active, because results follow the work with a delay
RESYNC_EVERY = 3600


def scores_of(course: Course) -> QuerySet[OutgoingScore]:
    """Return the class's rows in the outbox."""
    return OutgoingScore.objects.filter(link__in=ResourceLink.in_course(course.pk))


def enqueue(course: Course) -> None:
    """Put every grade that has changed into the outbox.

    Unconfirmed grades stay out. Otherwise, a 0 that the instructor excuses before confirming would become a withdrawal,
    which clears a grade that was entered on the platform.
    """
    if not course.has_unconfirmed_totals:
        _enqueue(course)


def _enqueue(course: Course) -> None:
    stored = {(each.link_id, each.identity_id): each for each in scores_of(course)}
    links, now = maximum_grades.graded_links(course), WallClock().wall()
    book = gradebook.read(course, now)
    maximum_grades.record(book, links)
    current = _current_scores(book, links, now)
    changed = [each for each in current if _differs(each, stored.get((each.link_id, each.identity_id)))]
    if changed:
        with turn(), transaction.atomic():
            OutgoingScore.objects.bulk_create(
                changed,
                update_conflicts=True,
                unique_fields=["link", "identity"],
                update_fields=["points", "maximum", "handed_in", "retry_at"],
            )


def resume(course: Course, *, overwrite: bool) -> None:
    """End the hold after a restore. Either send all scores, or count them as sent, so that only later changes go out.

    This choice covers unconfirmed grades too, because they come from the same restored data.
    """
    _enqueue(course)
    with turn(), transaction.atomic():
        if Course.objects.filter(pk=course.pk, holds_scores=True).update(holds_scores=False):
            fields = {"retry_at": 0} if overwrite else {"retry_at": None, "accepted_hand_in": F("handed_in")}
            scores_of(course).update(failures=0, error="", cause="", **fields)


def _differs(score: OutgoingScore, stored: OutgoingScore | None) -> bool:
    """A score that was sent without a date gets one only with its next change, because sending replaces a grade."""
    if stored is None or stored.points is None:
        return score.points is not None
    if _as_shown(score) != _as_shown(stored):
        return True
    was_sent_undated = stored.retry_at is None and stored.handed_in is None and stored.accepted_hand_in == 0
    return score.handed_in != stored.handed_in and not was_sent_undated


def _as_shown(score: OutgoingScore) -> list[float | None]:
    """A new score replaces a grade that was edited on the platform, so a change that no page shows sends none."""
    return [None if number is None else round(number, 2) for number in (score.points, score.maximum)]


def deliver_due() -> None:
    """Run a round for each platform that is due, unless another worker does."""
    for platform in IdentityProvider.objects.filter(next_delivery__lte=WallClock().wall()):
        row, now = IdentityProvider.objects.filter(pk=platform.pk), WallClock().wall()
        with turn():
            if not row.filter(next_delivery__lte=now).update(next_delivery=now + LEASE_SECONDS):
                continue
        _enqueue_changes(platform, now)
        now = WallClock().wall()
        with turn():
            row.update(next_delivery=now + LEASE_SECONDS)
        pause = _deliver(platform, now)
        with turn():
            row.update(next_delivery=WallClock().wall() + max(pause, ROUND_EVERY))
            if pause:  # a class can become idle before the pause ends
                row.update(last_resync=0)


def _enqueue_changes(platform: IdentityProvider, now: float) -> None:
    """Activity counts from the time at which the round was due, so downtime hides none."""
    links = platform.links.exclude(line_item="")
    linked = Course.objects.filter(
        Q(pk__in=links.values("assignment__course")) | Q(pk__in=links.values("week__course"))
    )
    is_resync = now >= platform.last_resync + RESYNC_EVERY
    for course in linked if is_resync else active_between(linked, (platform.next_delivery or 0) - ACTIVE_SECONDS, now):
        try:
            enqueue(course)
        except Exception:  # one class must not hold back the scores of the others
            logger.exception("cannot read the grades of class %s", course.pk)
    if is_resync:
        with turn():
            IdentityProvider.objects.filter(pk=platform.pk).update(last_resync=now)


def linkable_units(book: gradebook.Gradebook) -> dict[Assignment | Week, week_grades.Unit]:
    """Return every week and every assignment of the class, as the unit whose grade its link carries."""
    units = [week_grades.unit_of(book, week) for week in book.course.weeks.order_by("number")]
    units += [week_grades.Unit(column.assignment, {index: column}) for index, column in enumerate(book.columns)]
    return {unit.source: unit for unit in units}


def is_sent(unit: week_grades.Unit, grade: week_grades.UnitGrade, now: float) -> bool:
    """Return whether a link to the unit carries this grade. Otherwise, the platform shows none."""
    is_visible = grade.counts or unit.is_open(now)
    return is_visible and grade.percent is not None


def _current_scores(book: gradebook.Gradebook, links: list[ResourceLink], now: float) -> Iterator[OutgoingScore]:
    course = book.course
    people = list(Identity.objects.filter(enrollment__course=course))
    rows = {row.enrollment.pk: row for row in book.rows}
    units = linkable_units(book)
    for link, person in product(links, people):
        unit, row = units.get(link.target), rows.get(person.enrollment_id or 0)
        if unit and row and link.takes_score_of(person):
            grade = week_grades.grade_in(unit, row, now)
            score = OutgoingScore(link=link, identity=person, maximum=grade.maximum, retry_at=0)
            if is_sent(unit, grade, now):
                score.points = grade.points
                score.handed_in = _hand_in_of_week(grade.grades) if unit.week else _hand_in_of(grade.grades[0])
            yield score


def _hand_in_of_week(grades: Sequence[Grade]) -> float | None:
    """The time of the last point. An exercise that is handed in late without points does not make the week late."""
    times = [_hand_in_of(grade) for grade in grades if grade.points]
    return max(filter(None, times), default=None)


def _hand_in_of(grade: Grade) -> float | None:
    """A manual grade counts as on time, so the platform does not learn of a late hand-in behind it."""
    is_forgiven = grade.handed_in is not None and minutes_late(grade.handed_in, grade.due) > grade.minutes_late
    return None if is_forgiven else grade.handed_in


def _deliver(platform: IdentityProvider, began: float) -> float:
    """Return the pause that the platform asks for, in seconds.

    A platform that does not answer, or asks for a pause, ends the round. A refused score holds back no other.
    """
    due, token = OutgoingScore.objects.filter(link__provider=platform, retry_at__lte=began), ""
    sending = Course.objects.filter(holds_scores=False, has_unconfirmed_totals=False)
    due = due.filter(identity__enrollment__course__in=sending)
    for score in list(due.select_related("link__assignment", "link__week", "identity").order_by("failures", "pk")):
        if (now := WallClock().wall()) > began + ROUND_SECONDS:
            break
        unchanged = due.filter(pk=score.pk, points=score.points, maximum=score.maximum, handed_in=score.handed_in)
        try:
            token = token or grade_service.access_token(platform, now)
            is_submitted = grade_service.post_score(platform, token, score, now)
        except EndpointError as error:
            delay = error.pause or min(BACKOFF_MAX, ROUND_EVERY << min(score.failures, 10))
            is_down = not token or not error.status or error.pause > 0
            cause = remedies.cause_of(error, is_token_request=not token)
            if token and grade_service.host_problem(platform, score.link.line_item):
                cause = ""  # no request was sent, and the error names its own remedy
            with turn():
                unchanged.update(failures=score.failures + 1)
                (due if is_down else unchanged).update(retry_at=now + delay, error=str(error), cause=cause)
            if is_down:
                return error.pause
        else:
            with turn(), transaction.atomic():
                if is_submitted:
                    OutgoingScore.objects.filter(pk=score.pk).update(accepted_hand_in=score.handed_in)
                unchanged.update(retry_at=None, failures=0, error="", cause="")
    return 0
