"""The people that a browser is signed in as: at most one in each class.

The session holds IDs of `Enrollment` rows. Those that were migrated have the IDs that older sessions hold.
"""

from contextlib import suppress

from django.contrib.sessions.backends.base import SessionBase
from django.db.models import F, QuerySet
from django.http import HttpRequest
from django.middleware.csrf import rotate_token
from django.utils.crypto import salted_hmac

from core.models import AssignmentWork, Cluster, Enrollment, Identity, TeamMember
from core.models.cluster_ownership import member_in
from core.models.prepared import prepared
from core.models.refusals import NotWritable
from core.models.running_exams import RunningExam, running_exams
from core.models.turns import turn
from core.simulator.engine.clock import WallClock

KEY = "student"  # the ID of the person who joined last
UNPROVEN = "unproven_accounts"  # ID → the `Identity` that signed the person in without a word or a locked student ID
OTHERS = "other_students"  # the IDs from earlier classes, newest first
WORDS = "access_words"  # ID → digest of the access word with which a person on the roster joined
CAMPUS = "campus_logins"  # the IDs of the people whom a campus login has verified
SALT = "core.classroom.sessions"
LIFETIME = 180 * 86_400  # wall seconds: a term
SEEN = 25.0  # wall seconds between two updates of `seen`
PAUSE = 90.0  # wall seconds without activity that do not count as time spent


def enrollments_of(session: SessionBase) -> list[Enrollment]:
    """Newest first. A person whose access word was reset since the browser joined is left out."""
    numbers, digests = [session[KEY], *session.get(OTHERS, ())] if session.get(KEY) else [], session.get(WORDS, {})
    found = (enrollment for number in numbers for enrollment in _numbered(number) if _is_connected(session, number))
    return [each for each in found if str(each.pk) not in digests or digests[str(each.pk)] == _digest(each.word)]


def _is_connected(session: SessionBase, number: int) -> bool:
    identity = session.get(UNPROVEN, {}).get(str(number))
    return identity is None or bool(_identity(identity))


def record_accounts(session: SessionBase, identities: QuerySet[Identity]) -> None:
    """After a campus login, keep a person who has given no proof signed in only while the account is connected."""
    session[UNPROVEN] = session.get(UNPROVEN, {}) | {
        str(each.enrollment_id): None if each.basis == Identity.Basis.PROOF else each.pk for each in identities
    }


def is_unproven(session: SessionBase, enrollment: Enrollment) -> bool:
    """Return whether the session must not learn the person's word, because the entry may belong to another student."""
    return bool(session.get(UNPROVEN, {}).get(str(enrollment.pk)))


def works_of(session: SessionBase) -> list[AssignmentWork]:
    """Return the session's rows in all assignments: by class, newest first, and then the one used last first."""
    return [work for enrollment in enrollments_of(session) for work in enrollment.students.order_by("-seen")]


def exams_of(session: SessionBase) -> tuple[RunningExam, ...]:
    """Return the running exams of the session's people."""
    return running_exams((each.pk for each in enrollments_of(session)), WallClock().wall())


def identify(session: SessionBase, cluster: str = "") -> tuple[Enrollment | None, AssignmentWork | TeamMember | None]:
    """Return the session's person who works in `cluster`, and how; otherwise, the person and the work used last."""
    enrollments = enrollments_of(session)
    for enrollment in enrollments if cluster else ():
        for work in _working_in(enrollment.pk, cluster) or _worked_in(enrollment.pk, cluster):
            return enrollment, _complete(work, enrollment)
        if member := member_in(cluster, enrollment.pk):
            member.enrollment = enrollment
            return enrollment, member
    for enrollment in enrollments:
        return enrollment, next((_complete(work, enrollment) for work in _used_last(enrollment.pk)), None)
    return None, None


def _complete(work: AssignmentWork, enrollment: Enrollment) -> AssignmentWork:
    work.enrollment = enrollment
    if work.cluster_id is not None:
        try:
            work.cluster = Cluster.read(work.cluster_id)
        except Cluster.DoesNotExist:
            work.cluster = None
    return work


@prepared
def _numbered(number: int) -> QuerySet[Enrollment]:
    return Enrollment.objects.filter(pk=number)


@prepared
def _identity(number: int) -> QuerySet[Identity]:
    return Identity.objects.filter(pk=number)


@prepared
def _working_in(enrollment_id: int, cluster: str) -> QuerySet[AssignmentWork]:
    return AssignmentWork.objects.filter(enrollment_id=enrollment_id, cluster__name=cluster)


@prepared
def _worked_in(enrollment_id: int, cluster: str) -> QuerySet[AssignmentWork]:
    return AssignmentWork.objects.filter(enrollment_id=enrollment_id, other_clusters__name=cluster)


@prepared
def _used_last(enrollment_id: int) -> QuerySet[AssignmentWork]:
    return AssignmentWork.objects.filter(enrollment_id=enrollment_id).order_by("-seen")[:1]


def record_seen(enrollment: Enrollment, work: AssignmentWork | None) -> None:
    """Record a request, which is for the run of `work` if one is given.

    The time since the last request counts as time spent only while the cluster is in use, so a forgotten tab adds none.
    """
    now = WallClock().wall()
    if now - (work or enrollment).seen <= SEEN:
        return
    with suppress(NotWritable), turn():
        Enrollment.objects.filter(pk=enrollment.pk).update(seen=now)
        if work is not None:
            is_active = work.cluster is not None and now - min(work.seen, work.cluster.touched) < PAUSE
            seconds = F("active_seconds") + (now - work.seen if is_active else 0)
            AssignmentWork.objects.filter(pk=work.pk, seen=work.seen).update(seen=now, active_seconds=seconds)


def sign_in(
    session: SessionBase, enrollment: Enrollment, *, until_reset: bool = False, is_campus_login: bool = False
) -> None:
    """Add the person, in place of any other person of the same class.

    A new word signs out a person on the roster, and with `until_reset` any person.
    """
    before = enrollments_of(session)
    if enrollment not in before:
        session.get(UNPROVEN, {}).pop(str(enrollment.pk), None)
    if replaced := [other.pk for other in before if other.course_id == enrollment.course_id and other != enrollment]:
        with turn():
            Enrollment.objects.filter(pk__in=replaced).update(browser="")
    others = [other.pk for other in before if other.course_id != enrollment.course_id]
    session[KEY], session[OTHERS] = enrollment.pk, others
    verified = {each.pk for each in before if has_campus_login(session, each.pk)}
    session[CAMPUS] = sorted(verified | {enrollment.pk} if is_campus_login else verified)
    if until_reset or enrollment.is_on_roster or str(enrollment.pk) in session.get(WORDS, {}):
        session[WORDS] = session.get(WORDS, {}) | {str(enrollment.pk): _digest(enrollment.word)}
    session.set_expiry(LIFETIME)


def has_campus_login(session: SessionBase, enrollment_id: int) -> bool:
    """Return whether a campus login has verified this person, who must be one of `enrollments_of(session)`."""
    return enrollment_id in session.get(CAMPUS, ())


def session_digest(session: SessionBase) -> str:
    """Return a value that tells sessions apart, and cannot be used as a cookie."""
    return _digest(session.session_key or "")[:16]


def sign_out(request: HttpRequest) -> None:
    """Leave every class. The browser gets a new key, so its next user needs a recovery word."""
    Enrollment.objects.filter(browser=browser_key(request)).exclude(browser="").update(browser="")
    for key in (KEY, OTHERS, WORDS, CAMPUS):
        request.session.pop(key, None)
    request.session.set_expiry(None)
    rotate_token(request)


def browser_key(request: HttpRequest) -> str:
    """Identify the browser even if it never received the response that set its session cookie.

    The CSRF cookie is the one secret that a browser must hold before it can send the join form.
    """
    secret = request.META.get("CSRF_COOKIE")
    return _digest(secret) if secret else ""


def _digest(secret: str) -> str:
    return salted_hmac(SALT, secret, algorithm="sha256").hexdigest()
