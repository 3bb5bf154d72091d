"""The people of a class: joining with a name, returning with a word, and leaving with all data.

A person on the roster always needs the access word that the instructor handed out.
"""

from collections.abc import Collection

from core.lib.language import marked, tr
from core.models import Assignment, AssignmentWork, Course, Enrollment, Identity
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.classes.assigning import assignments
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import names, new_names, recovery_words
from core.teaching.classes.name_masking import former_names
from core.teaching.classes.student_work import runs
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.runs.activities import LabActivity
from core.web.common.errors import BadRequest
from core.web.common.guards.attempts import Tries

NAME_MAX = 40  # characters of a name that a student chooses
TYPED_MAX = 10 * NAME_MAX  # characters before normalization
STUDENTS_MAX = 200
ACCESS_WORDS = 6  # too many combinations to try, so wrong guesses need not lock out the student
ACCESS_WORDS_MIN = 4  # the length of the shortest stored access words; a recovery word is shorter

ID_TAKEN = marked("{name} already has the student ID {id}")
CLOSED = marked("the class {code} has ended, so new students cannot join")
FULL = marked("this class is full; it can have at most {most} students")
NO_NAME = marked("enter a name of at most {most} characters")
TOO_OFTEN = marked("too many wrong recovery words for {name}; wait a minute and try again")
TAKEN = marked(
    "the name {name} is taken. If it is yours, enter your recovery word or ask your instructor for it; "
    "otherwise choose another name"
)
UNKNOWN_NAME = marked(
    "no student in this class is called {name}. Check the code and the spelling; "
    "if you are new, leave the recovery word empty"
)
CONTROL_CHARACTERS = marked("a name cannot contain control characters")
WRONG_WORD = marked("wrong recovery word for {name}; check the spelling, or ask your instructor for the word")
ROSTER_ONLY = marked("enter your student ID or name, and the access word that your instructor gave you")
NO_MATCH = marked("the student ID or name does not match the access word; check both, or ask your instructor")
TOO_MANY_MISMATCHES = marked("too many wrong access words; wait a minute and try again")


_guesses = Tries(10, name="word")  # of one student's recovery word, from any address
_access_guesses = Tries(100, name="access-word")  # the same for a short access word, which is far harder to guess
_browser_guesses = Tries(5, name="browser-word")  # lower than both, so that one browser locks out only itself


class NotJoined(ValueError):
    """The person cannot join. The message says why."""


class _LockedOut(NotJoined):
    """Too many wrong words were entered for the enrollments with the IDs `people`."""

    def __init__(self, message: str, people: list[int]) -> None:
        super().__init__(message)
        self.people = people


def open_class(lab: Lab, course: Course | None = None) -> Assignment:
    """Assign a lab without dates, in a new class unless `course` is given."""
    return assignments.add(course or courses.create(), LabActivity.kind, lab.name, assignments.Schedule())


def join(assignment: Assignment, name: str, word: str = "") -> AssignmentWork:
    """Admit a person to the class and open this assignment. Raises NotJoined or runs.NotStarted."""
    return runs.open_run(assignment, admit(assignment.course, name, word))


def admit(
    course: Course, name: str, word: str = "", *, browser: str = "", signed_in: Collection[int] = ()
) -> Enrollment:
    """Return the person with this name or student ID; a new name creates one. Raises NotJoined.

    A request that repeats a join finds the same person: by the `word`, by the key of the `browser` that joined, or among
    the IDs in `signed_in`.
    """
    if len(name) > TYPED_MAX:
        raise NotJoined(tr(NO_NAME, most=NAME_MAX))
    try:
        with courses.locked(course) as row:
            enrollment = _returning(row, name, word, browser, signed_in) or _enroll(row, name)
            enrollment.seen = WallClock().wall()
            enrollment.joined, enrollment.browser = enrollment.joined or enrollment.seen, browser or enrollment.browser
            enrollment.save()
            if browser:
                row.enrollments.filter(browser=browser).exclude(pk=enrollment.pk).update(browser="")
    except _LockedOut as error:
        with turn():
            course.enrollments.filter(pk__in=error.people).update(locked_out=WallClock().wall())
        raise
    except Course.DoesNotExist:
        raise NotJoined(tr(courses.UNKNOWN, code=course.code)) from None
    return enrollment


def _returning(course: Course, name: str, word: str, browser: str, signed_in: Collection[int]) -> Enrollment | None:
    """Return the person who has this name or ID, or None if the name is free. Raises NotJoined.

    The word tells namesakes apart. A roster-only class does not say whether a name or an ID is on its roster.
    """
    key, has_word = names.key(name), bool(word.strip())
    matches = _named(course, key)
    if not key or not matches:
        if course.is_roster_only:
            raise NotJoined(tr(NO_MATCH if has_word else ROSTER_ONLY))
        if has_word:
            raise NotJoined(tr(UNKNOWN_NAME, name=names.clean(name)))
        return None
    matches.sort(key=lambda each: each.name != names.clean(name))
    own = [
        each
        for each in matches
        if each.pk in signed_in or (browser and each.browser == browser and not each.is_on_roster)
    ]
    if has_word and (len(matches) > 1 or not own):
        owner = _with_word(matches, word, browser)
        disconnect_claims(owner)
        return owner
    if found := own or [each for each in matches if _never_arrived(each)]:
        return found[0]
    if course.is_roster_only or any(each.is_on_roster for each in matches):
        raise NotJoined(tr(ROSTER_ONLY))
    raise NotJoined(tr(TAKEN, name=matches[0].name))


def disconnect_claims(enrollment: Enrollment) -> None:
    """Disconnect the campus accounts that have only an editable claim to an entry whose owner has now given proof."""
    deleted, _ = enrollment.identities.filter(basis=Identity.Basis.CLAIM).delete()
    if deleted:
        runs.revoke_all_credentials(enrollment)


def _named(course: Course, key: str) -> list[Enrollment]:
    return [each for each in course.enrollments.all() if key in (names.key(each.name), names.key(each.student_id))]


def needs_access_word(course: Course, name: str) -> bool:
    """Return whether this name or ID exists, and only an access word opens it."""
    matches = _named(course, names.key(name[:TYPED_MAX]))
    return bool(matches) and all(map(_has_access_word, matches))


def _has_access_word(enrollment: Enrollment) -> bool:
    return len(enrollment.word.split()) >= ACCESS_WORDS_MIN


def _limits(enrollment: Enrollment, browser: str) -> list[tuple[Tries, object]]:
    """Return the counters of wrong words. Their keys include the word, so that a reset ends the wait."""
    key = enrollment.pk, enrollment.word
    limits: list[tuple[Tries, object]] = [(_browser_guesses, (key, browser))] if browser else []
    if len(enrollment.word.split()) < ACCESS_WORDS:
        limits.append((_access_guesses if _has_access_word(enrollment) else _guesses, key))
    return limits


def _never_arrived(enrollment: Enrollment) -> bool:
    """Whether an older version left this row from an interrupted join: it has no work, and its word was never shown."""
    return enrollment.joined is None and not enrollment.is_on_roster


def _with_word(matches: list[Enrollment], word: str, browser: str) -> Enrollment:
    """Return the person whose word this is. Raises NotJoined."""
    name, is_on_roster = matches[0].name, any(each.is_on_roster for each in matches)
    locked = [each.pk for each in matches if any(tries.are_spent(key) for tries, key in _limits(each, browser))]
    candidates = [each for each in matches if each.pk not in locked]
    for each in candidates:
        if recovery_words.matches(each.word, word[:TYPED_MAX]):
            return each
    for each in candidates:
        for tries, key in _limits(each, browser):
            tries.note(key)
    if locked:
        raise _LockedOut(tr(TOO_MANY_MISMATCHES) if is_on_roster else tr(TOO_OFTEN, name=name), locked)
    raise NotJoined(tr(NO_MATCH) if is_on_roster else tr(WRONG_WORD, name=name))


def check_open(course: Course) -> None:
    """Raise NotJoined if the class takes no new student."""
    if course.closed is not None:
        raise NotJoined(tr(CLOSED, code=course.code))
    if course.enrollments.count() >= STUDENTS_MAX:
        raise NotJoined(tr(FULL, most=STUDENTS_MAX))


def _enroll(course: Course, name: str) -> Enrollment:
    check_open(course)
    if names.has_control_characters(name):
        raise NotJoined(tr(CONTROL_CHARACTERS))
    name = names.clean(name)
    if not names.key(name) or len(name) > NAME_MAX:
        raise NotJoined(tr(NO_NAME, most=NAME_MAX))
    return Enrollment(course=course, name=name, word=recovery_words.generate(), unapproved_since=WallClock().wall())


def reset_word(enrollment: Enrollment) -> None:
    """Give the person a new word. Browsers that joined with an access word are signed out; others stay signed in.

    A person who has been locked out gets a word that is long enough to prevent another lockout.
    """
    old, is_long = enrollment.word, enrollment.is_on_roster or enrollment.locked_out is not None
    while enrollment.word == old:
        enrollment.word = recovery_words.generate(ACCESS_WORDS if is_long else 2)
    enrollment.browser = "" if enrollment.is_on_roster else enrollment.browser
    enrollment.save(update_fields=["word", "browser"])
    if enrollment.is_on_roster or enrollment.identities.exists():
        runs.revoke_all_credentials(enrollment)


def rename(enrollment: Enrollment, name: str, student_id: str) -> None:
    """Change a name and a student ID. An ID connects a person who joined by name to the roster. Raises BadRequest."""
    if not names.key(name):
        raise BadRequest(tr("enter a name"))
    with courses.locked(enrollment.course) as course:
        for other in course.enrollments.exclude(pk=enrollment.pk).exclude(student_id=""):
            if names.key(other.student_id) == names.key(student_id):
                raise BadRequest(tr(ID_TAKEN, name=other.name, id=student_id))
        if name != enrollment.name:
            former_names.retire_name(enrollment)
        enrollment.name, enrollment.student_id = name, student_id
        enrollment.is_on_roster |= bool(student_id)
        enrollment.save(update_fields=["name", "student_id", "is_on_roster"])
        if student_id:
            new_names.approve(course, [enrollment.pk])


def request_deletion(enrollment: Enrollment, *, is_wanted: bool) -> None:
    """Record or withdraw the request of a person on the roster, who could otherwise erase a grade."""
    enrollment.deletion_requested = (enrollment.deletion_requested or WallClock().wall()) if is_wanted else None
    with turn():
        enrollment.save(update_fields=["deletion_requested"])


def forget(enrollment: Enrollment) -> None:
    """Delete all that is stored about a person in a class."""
    former_names.retire_name(enrollment)
    for work in enrollment.students.all():
        runs.delete(work)
    enrollment.delete()
