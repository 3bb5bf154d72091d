"""Tracks the maximum grade that each activity should have on the platform.

We cannot set it there, and Canvas scales a score only when it arrives. So after a change, the instructor must update the
activity and then send the scores again. Comparing the listed values finds a change whatever caused it.
"""

from collections.abc import Iterable

from core.models import Assignment, Course, ResourceLink, Week
from core.models.turns import turn
from core.teaching.classes.grading import gradebook, week_grades


def listed_in(book: gradebook.Gradebook) -> dict[Assignment | Week, float]:
    """Return the maximum grade of each graded unit. Any other activity must not count, and has 0."""
    return {unit.source: unit.weight_with(unit.maximum) for unit in week_grades.units_of(book)}


def record(book: gradebook.Gradebook, links: Iterable[ResourceLink]) -> None:
    """Store the maximum grade of each link, and mark those whose value has changed."""
    listed = listed_in(book)
    for link in links:
        maximum_grade = listed.get(link.target, 0)
        if maximum_grade != link.maximum_grade:
            link.is_outdated = link.maximum_grade is not None
            link.maximum_grade = maximum_grade
            with turn():
                unsaved = ResourceLink.objects.filter(pk=link.pk).exclude(maximum_grade=maximum_grade)
                unsaved.update(maximum_grade=maximum_grade, is_outdated=link.is_outdated)


def graded_links(course: Course) -> list[ResourceLink]:
    """Return the links of the class that take scores."""
    links = ResourceLink.in_course(course.pk).exclude(line_item="")
    return list(links.select_related("provider", "assignment", "week").order_by("pk"))


def outdated_links(course: Course) -> list[ResourceLink]:
    """Return the links whose activity the instructor has yet to update."""
    if links := graded_links(course):
        record(gradebook.Gradebook(course, gradebook.columns_of(course), []), links)
    return [link for link in links if link.is_outdated]


def fingerprint(links: Iterable[ResourceLink]) -> str:
    """Identify the changes that a page shows."""
    return " ".join(f"{link.pk}:{link.maximum_grade}" for link in links)


def confirm(course: Course, shown: str | None) -> None:
    """Note that the platform is up to date. A page confirms only the changes that it has `shown`."""
    for link in outdated_links(course):
        if shown is None or fingerprint([link]) in shown.split():
            with turn():
                ResourceLink.objects.filter(pk=link.pk, maximum_grade=link.maximum_grade).update(is_outdated=False)
