"""Decides whose work a verified person opens. A name or an email address never decides it."""

from django.contrib.auth.models import User
from django.db.models import QuerySet

from core.classroom import courses, names, recovery_words, roster
from core.classroom.roster import NotJoined
from core.engine.clock import WallClock
from core.language import tr
from core.models import Course, Enrollment, Identity, VerifiedLogin
from core.models.turns import turn


def identities_of(login: VerifiedLogin) -> QuerySet[Identity]:
    """Return the person's connections to classes and to a login."""
    return login.provider.identities.filter(subject=login.claims["subject"]).order_by("pk")


def admit(login: VerifiedLogin, course: Course, *, is_new: bool = False) -> Enrollment | None:
    """Return the person in the class, or None if they have to say whether they are in it already. Raises NotJoined.

    With `is_new`, they have said that they are not.
    """
    with courses.locked(course) as row:
        enrollment = row.enrollments.filter(identities__in=identities_of(login)).first() or _on_roster(login, row)
        if enrollment is None:
            has_unconnected = row.enrollments.exclude(identities__provider=login.provider).exists()
            if row.is_roster_only or (has_unconnected and not is_new):
                return None
            enrollment = _enroll(login, row)
        return connect(login, enrollment)


def connect(login: VerifiedLogin, enrollment: Enrollment) -> Enrollment:
    """Connect the person to an entry that is proven to be theirs. Raises NotJoined."""
    subject, context = login.claims["subject"], login.claims.get("context")
    with turn():
        identity, _ = enrollment.identities.get_or_create(provider=login.provider, defaults={"subject": subject})
        if identity.subject != subject:
            raise NotJoined(tr("this student is connected to another campus account; ask your instructor"))
        if context and context not in identity.contexts:
            Identity.objects.filter(pk=identity.pk).update(contexts=[*identity.contexts, context])
        enrollment.seen = WallClock().wall()
        enrollment.joined = enrollment.joined or enrollment.seen
        enrollment.save(update_fields=["seen", "joined"])
    return enrollment


def connect_user(login: VerifiedLogin, user: User) -> None:
    """Let the person log in as `user` from now on."""
    with turn():
        login.provider.identities.update_or_create(user=user, defaults={"subject": login.claims["subject"]})


def _on_roster(login: VerifiedLogin, course: Course) -> Enrollment | None:
    """The student ID is empty unless the operator has named a claim that people cannot change."""
    key = names.key(login.claims["student_id"])
    return next((each for each in course.enrollments.all() if key and names.key(each.student_id) == key), None)


def _enroll(login: VerifiedLogin, course: Course) -> Enrollment:
    roster.check_open(course)
    return course.enrollments.create(
        name=login.claims["name"],
        student_id=login.claims["student_id"],
        is_on_roster=True,
        word=recovery_words.generate(roster.ACCESS_WORDS),
    )
