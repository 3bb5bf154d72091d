"""What the lab page does differently for each kind of exercise."""

from collections.abc import Callable, Mapping
from typing import Any, ClassVar

from django.http import HttpRequest, HttpResponse

from core.teaching.exercise_format.model.lab import Lab
from core.teaching.kinds import part_of
from core.teaching.runs.lab_run import LabSession

Actions = Mapping[str, Callable[[LabSession, list[str]], object]]


class Page:
    """The page of a lab. A kind of exercise can replace it with a subclass."""

    template: ClassVar[str] = "labs/step.html"

    def begin(self, request: HttpRequest, lab: Lab) -> HttpResponse | None:
        """Start a run and redirect to it, or return None to start it like a lab."""
        return None

    def actions(self, of_lab: Actions) -> Actions:
        """Return the student's actions, by the last segment of their URL."""
        return of_lab

    def context(self, session: LabSession) -> dict[str, Any] | None:
        """Return the context of `template`, or None to use that of a lab."""
        return None

    def panel(self, session: LabSession) -> dict[str, Any] | None:
        """Return the context of the kind's panel in a lab's column, or None. It is called before the step is judged."""
        return None

    def poll(self, session: LabSession) -> tuple[object, ...] | None:
        """Return what the column depends on besides the stored steps, or None to judge the step like that of a lab."""
        return None


def page_of(lab: Lab) -> Page:
    """Return the page of the lab's kind."""
    return part_of(lab.kind, "page", Page)()
