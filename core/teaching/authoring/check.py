"""Starts an uploaded exercise once. A kind of exercise can replace them with a subclass."""

from typing import ClassVar

from django.db import transaction

from core.models.turns import turn
from core.simulator.engine.creation import clusters
from core.teaching.exercise_format.loading.loader import CARD
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.kinds import part_of
from core.web.dashboard import gallery


class Check:
    """The checks of a lab. `has_own_trial` is set if `try_out` validates the initial objects in a running cluster."""

    has_own_trial: ClassVar[bool] = False

    def __init__(self, lab: Lab) -> None:
        self.lab = lab

    def try_out(self) -> str:
        """Return why an uploaded lab cannot start, or an empty string. No worker or page sees the trial cluster."""
        with turn(), transaction.atomic():  # always commits: a rollback would give the cluster's number to the next one
            try:
                clusters.delete(gallery.begin_with_free_name(self.lab.beginning, "trial"))
            except clusters.BadCluster as error:
                return f"{CARD}: {error}"
        return ""


def check_of(lab: Lab) -> Check:
    """Return the checks of the lab's kind."""
    return part_of(lab.kind, "check", Check)(lab)
