"""Decides whose work a verified person opens.

Only proof opens existing work: the entry's word, or a student ID that people cannot edit. An editable ID connects the
person to an unused entry, and only until anyone gives proof for that entry.
"""

from django.contrib.auth.models import User
from django.db import transaction
from django.db.models import QuerySet

from core.lib.language import marked, tr
from core.models import Course, Enrollment, Identity, VerifiedLogin
from core.models.turns import turn
from core.simulator.engine.clock import WallClock
from core.teaching.campus.id_tokens import NAME_MAX, placeholder_name
from core.teaching.classes.class_settings import courses
from core.teaching.classes.enrollment import names, recovery_words, roster
from core.teaching.classes.enrollment.roster import NotJoined

Basis = Identity.Basis
TAKEN = marked("this student is connected to another campus account; ask your instructor")


def identities_of(login: VerifiedLogin) -> QuerySet[Identity]:
    """Return the person's connections to classes and to a login."""
    return login.provider.identities.filter(subject=login.claims["subject"]).order_by("pk")


def refresh(login: VerifiedLogin) -> None:
    """Record that the subject is in use, and supply the name where an earlier login had none."""
    subject, known = login.claims["subject"], identities_of(login)
    with turn():
        known.filter(is_stale=True).update(is_stale=False)
        unnamed = Enrollment.objects.filter(
            identities__in=known, name__in=(subject[:NAME_MAX], placeholder_name(subject))
        )
        if login.claims["name"] != placeholder_name(subject):
            unnamed.update(name=login.claims["name"])


def admit(login: VerifiedLogin, course: Course, *, is_new: bool = False, has_word: bool = False) -> Enrollment | None:
    """Return the person in the class, or None if they have to say whether they are in it already. Raises NotJoined.

    With `is_new`, they have said that they are not. With `has_word`, they have entered a word, which the caller checks.
    """
    with courses.locked(course) as row:
        listed, is_locked = _on_roster(login, row), login.provider.locks_student_id
        if own := row.enrollments.filter(identities__in=identities_of(login)).first():
            return connect(login, own, Basis.PROOF if is_locked and own == listed else Basis.CLAIM)
        if listed and is_locked:
            return connect(login, listed)
        if has_word and not is_new:
            return None
        if listed and not _has_work(listed):
            return connect(login, listed, Basis.CLAIM)
        unconnected = row.enrollments.exclude(identities__in=login.provider.identities.filter(is_stale=False))
        if listed and not is_new and not unconnected.contains(listed):
            raise NotJoined(tr(TAKEN))
        if row.is_roster_only or (unconnected.exists() and not is_new):
            return None
        is_only_entry = login.provider.has_one_account_each and not unconnected.exists()
        enrollment = _enroll(login, row, "" if listed else login.claims["student_id"], is_approved=is_only_entry)
        if not enrollment.student_id:
            return connect(login, enrollment, Basis.NEW)
        return connect(login, enrollment, Basis.PROOF if is_locked else Basis.CLAIM)


def connect(login: VerifiedLogin, enrollment: Enrollment, basis: Basis = Basis.PROOF) -> Enrollment:
    """Connect the person to an entry. Only proof changes the basis of an existing connection. Raises NotJoined."""
    subject, context = login.claims["subject"], login.claims.get("context")
    with turn(), transaction.atomic():
        if basis == Basis.PROOF:
            identities_of(login).filter(enrollment=enrollment).update(basis=basis)
            roster.disconnect_claims(enrollment)
            enrollment.identities.filter(provider=login.provider, is_stale=True).exclude(subject=subject).delete()
        identity, _ = enrollment.identities.get_or_create(
            provider=login.provider, defaults={"subject": subject, "basis": basis}
        )
        if identity.subject != subject:
            raise NotJoined(tr(TAKEN))
        if context and context not in identity.contexts:
            Identity.objects.filter(pk=identity.pk).update(contexts=[*identity.contexts, context])
        enrollment.seen = WallClock().wall()
        enrollment.joined = enrollment.joined or enrollment.seen
        enrollment.save(update_fields=["seen", "joined"])
    return enrollment


def connect_user(login: VerifiedLogin, user: User) -> None:
    """Let the person log in as `user` from now on."""
    with turn():
        login.provider.identities.update_or_create(
            user=user, defaults={"subject": login.claims["subject"], "is_stale": False}
        )


def _on_roster(login: VerifiedLogin, course: Course) -> Enrollment | None:
    """The student ID is empty unless the operator has named its claim."""
    key = names.key(login.claims["student_id"])
    return next((each for each in course.enrollments.all() if key and names.key(each.student_id) == key), None)


def _has_work(enrollment: Enrollment) -> bool:
    """Joining is enough to store files and votes, and a manual grade needs no joining."""
    return enrollment.joined is not None or enrollment.students.exclude(joined=None, override=None).exists()


def _enroll(login: VerifiedLogin, course: Course, student_id: str, *, is_approved: bool) -> Enrollment:
    roster.check_open(course)
    return course.enrollments.create(
        name=login.claims["name"],
        student_id=student_id,
        is_on_roster=True,
        unapproved_since=None if is_approved else WallClock().wall(),
        word=recovery_words.generate(roster.ACCESS_WORDS),
    )
