"""Challenges as assignments. They give no points."""

from typing import ClassVar

from django.urls import reverse

from core.lib.language import marked, translate_noted
from core.models import AssignmentWork, ChallengeRun
from core.teaching.challenges.catalog import challenge_named, challenges
from core.teaching.challenges.progress import Phase, progress_of
from core.teaching.challenges.starting import SEED_MAX, create_challenge
from core.teaching.runs.activities import Activity, Choice, Score, assign_cluster


class ChallengeActivity(Activity):
    """All students of an assignment get the same seed, so that they can discuss its events."""

    kind: ClassVar[str] = "challenge"
    label: ClassVar[str] = marked("Challenge")

    def choices(self) -> list[Choice]:
        """Return the built-in challenges."""
        return [Choice(each.name, translate_noted(each.title), 0) for each in challenges().values()]

    def start(self, name: str, work: AssignmentWork, seed: int, cluster_name: str) -> None:
        """Create the cluster with the seed of the assignment, in place of the student's."""
        shared_seed = 1 + work.classroom_id % SEED_MAX
        run = create_challenge(challenge_named(name), shared_seed, cluster_name)
        assign_cluster(work, run.cluster)

    def url(self, work: AssignmentWork) -> str | None:
        """Return the page of the student's challenge."""
        return reverse("challenge-run", args=[work.cluster.name]) if work.cluster else None

    def score(self, work: AssignmentWork) -> Score | None:
        """A challenge is not graded."""
        return Score(0, 0) if work.cluster else None

    def resumes_with_class(self, work: AssignmentWork) -> bool:
        """Only the player starts the clock of a game, so that it does not run unattended."""
        run = ChallengeRun.objects.filter(cluster__student=work).first()
        return run is None or progress_of(run).phase in (Phase.EXPLORING, Phase.LOST)
