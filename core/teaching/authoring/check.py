"""The checks that run an exercise. A kind of exercise can replace them with a subclass."""

from collections.abc import Iterator
from pathlib import Path
from typing import ClassVar

from django.db import transaction

from core.models.turns import turn
from core.simulator.engine.creation import clusters
from core.simulator.jobs.client import JobClient
from core.simulator.jobs.kinds import CPU_MAX
from core.simulator.jobs.protocol import JobFailed, JobStalled
from core.teaching.exercise_format.loading.loader import CARD
from core.teaching.exercise_format.model.lab import Lab
from core.teaching.kinds import part_of
from core.teaching.scripts.jobs import Note
from core.web.dashboard import gallery

STOPPED = f"the run crashed or used more than {CPU_MAX} s of processor time; shorten its `run` commands"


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

    def play(self, folder: Path) -> Iterator[Note]:
        """Yield the progress and the problems of the lab's solution and set-ups, for `lab check`. Raises JobStalled."""
        from core.teaching.authoring.solutions import proofs  # it imports the shell, which would delay the start

        has_solution = proofs.has_solution(folder)
        if not has_solution:
            yield Note(proofs.NOT_PLAYED, False)
        if has_solution or any(step.setup for step in self.lab.steps):
            try:
                yield from JobClient("check").results(lambda: (proofs.prove, folder.resolve()))
                if self.lab.prepares:
                    yield from JobClient("check").results(lambda: (proofs.prove_preparation, folder.resolve()))
            except JobStalled:
                raise
            except JobFailed:
                yield Note(f"{proofs.SOLUTION if has_solution else CARD}:1: {STOPPED}")


def check_of(lab: Lab) -> Check:
    """Return the checks of the lab's kind."""
    return part_of(lab.kind, "check", Check)(lab)
