"""What the pages of the classroom show about providers."""

from django import template
from django.db.models import QuerySet

from core.models import Course, Enrollment, IdentityProvider, OutgoingScore, ResourceLink

register = template.Library()


@register.simple_tag
def identity_providers() -> QuerySet[IdentityProvider]:
    """Return the registered providers and platforms."""
    return IdentityProvider.objects.only("name", "kind").order_by("name")


@register.simple_tag
def unconnected_platforms(person: Enrollment) -> QuerySet[IdentityProvider]:
    """Return the platforms that take scores from the class, but have no account for this person."""
    linked = identity_providers().filter(links__in=ResourceLink.in_course(person.course_id).exclude(line_item=""))
    return linked.exclude(identities__enrollment=person).distinct()


@register.simple_tag
def public_key_of(platform: IdentityProvider) -> str:
    """Return the PEM with which the platform verifies our requests."""
    from core.teaching.campus.grade_service import public_pem  # every process that renders a template loads this file

    return public_pem(platform.secret)


@register.simple_tag
def has_held_scores(course: Course) -> bool:
    """Return whether a restored class has a link whose scores wait for the instructor's decision."""
    return course.holds_scores and _has_graded_links(course)


@register.simple_tag
def has_unconfirmed_scores(course: Course) -> bool:
    """Return whether the class has a link whose scores wait until the instructor confirms the new totals."""
    return course.has_unconfirmed_totals and _has_graded_links(course)


def _has_graded_links(course: Course) -> bool:
    return ResourceLink.in_course(course.pk).exclude(line_item="").exists()


@register.simple_tag
def failed_scores(course: Course) -> int:
    """Count the scores that a platform has not accepted."""
    return OutgoingScore.objects.filter(link__in=ResourceLink.in_course(course.pk)).exclude(error="").count()


@register.simple_tag
def has_outdated_activities(course: Course) -> bool:
    """Return whether the instructor has to change a maximum grade on a platform."""
    from core.teaching.campus.maximum_grades import outdated_links  # it loads the labs

    return bool(outdated_links(course))
