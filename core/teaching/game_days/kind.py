"""The page and the checks that `KIND` registers for game days."""

from collections.abc import Iterator
from pathlib import Path
from typing import Any

from django.http import HttpRequest, HttpResponse

from core.lib.language import phrase
from core.simulator.jobs.client import JobClient
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.game_days import page, views
from core.teaching.game_days.own_application import page as application_page
from core.teaching.game_days.own_application.step import Resilience
from core.teaching.labs.page import Actions, Page
from core.teaching.runs.lab_run import LabSession
from core.teaching.scripts.proof import Note

NOT_PLAYED = phrase("Only the command `drill check` plays the designs of a game day.")


class GameDayPage(Page):
    """The page of a lab, with the controls of the experiment."""

    def begin(self, request: HttpRequest, lab: Lab) -> HttpResponse:
        """Start a run in a cluster that already serves requests."""
        return views.begin(lab)

    def actions(self, of_lab: Actions) -> Actions:
        """Add the actions of the experiment."""
        return {**of_lab, **page.ACTIONS}

    def panel(self, session: LabSession) -> dict[str, Any] | None:
        """Return the state of the experiment, or None at another kind of step."""
        if isinstance(session.step, Resilience):
            return application_page.panel_of(session, session.step)
        return page.panel_of(session)


def proof_notes(folder: Path, client: JobClient) -> Iterator[Note]:
    """Refer to the command that plays a game day."""
    yield Note.not_proven("not played; `drill check` plays the designs of a game day", "", 1, NOT_PLAYED)
