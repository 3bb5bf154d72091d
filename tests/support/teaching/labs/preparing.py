"""Prepares a lab's step without a thread."""

from core.teaching.authoring.solutions import preparation
from core.teaching.runs.lab_run import LabSession


def prepare_now(session: LabSession, *, completes: bool = False) -> None:
    """Prepare the start of the current step, or its end. Raises BadAnswer."""
    preparation.store_request(session, completes=completes)
    preparation.finish(session)
