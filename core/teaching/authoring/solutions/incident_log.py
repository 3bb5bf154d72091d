"""Compares what fails while a solution plays with what its lab declares."""

from collections.abc import Iterator

from core.analysis.incidents.detection import detect, with_cached_reads
from core.analysis.incidents.problem import Problem
from core.analysis.readmodel.cluster_view import ClusterView
from core.models import Cluster
from core.teaching.authoring.solutions.player import Player
from core.teaching.exercise_format.loading.loader import CARD, LESSON
from core.teaching.parsing.expected_failures import FAILURES, INCIDENTS
from core.teaching.runs.expected_failures import ExpectedFailures, matches

INTERVAL = 0.5  # virtual seconds between two samples
DENSE_SAMPLES = 200  # of one step; after these, the interval grows, so that a long wait stays cheap


class IncidentLog:
    """Samples the cluster of `player` while its time passes. Call `sample` between two commands as well."""

    def __init__(self, player: Player) -> None:
        self._player, self._lab = player, player.lab
        self._due = 0.0
        self._sampled: tuple[object, ...] = ()
        self._seen: dict[int, dict[tuple[object, ...], Problem]] = {}
        self._undeclared: dict[str, tuple[int, Problem]] = {}
        player.cluster.driver.before_jump = self._before_jump

    def sample(self) -> None:
        """Note the problems that the page would show now. It shows none during a set-up."""
        run, now = self._player.run, self._player.cluster.now()
        step = self._lab.steps[run.step]
        if step.id not in run.steps:
            return
        cluster = Cluster.read(run.cluster_id)
        state = run.step, now, cluster.revision, cluster.journal_seq
        if state == self._sampled:
            return
        self._sampled = state
        elapsed = now - run.steps[step.id]["began"]["time"]
        self._due = now + max(INTERVAL, elapsed / DENSE_SAMPLES)
        view = with_cached_reads(ClusterView.of(cluster, now))
        problems = detect(view)
        self._seen.setdefault(run.step, {}).update({(each.subject, each.affected): each for each in problems})
        overdue = [each for each in problems if each.warn_at <= now]
        failing = [each for each in overdue if not matches(step.expected_incidents, each)]
        expected = ExpectedFailures(self._lab, run).among(view, failing)
        for problem in failing:
            if problem not in expected:
                self._undeclared.setdefault(problem.subject, (run.step, problem))

    def warnings(self) -> Iterator[str]:
        """Yield the first undeclared incident of each subject, and each declaration that has matched nothing."""
        for place, problem in self._undeclared.values():
            step = self._lab.steps[place]
            yield (
                f"{LESSON}:{step.line_of('title')}: the solution causes an incident in “{step.title}” ({problem.text}); "
                f"if that is intended, add {problem.subject} to {FAILURES!r}, or to {INCIDENTS!r} to keep the report"
            )
        for pattern in self._lab.expected_failures:
            if not self._has_matched(pattern, 0):
                yield f"{CARD}:1: {FAILURES!r} lists {pattern}, which does not fail in the solution"
        for place, step in enumerate(self._lab.steps):
            for name in (FAILURES, INCIDENTS):
                for pattern in getattr(step, name):
                    if not self._has_matched(pattern, place):
                        yield f"{LESSON}:{step.line_of(name)}: {name!r} lists {pattern}, which does not fail in the solution"

    def _before_jump(self, until: float) -> None:
        if until >= self._due:
            self.sample()

    def _has_matched(self, pattern: str, first_step: int) -> bool:
        """A subject that is only progressing counts, because it fails for a student who is slower than the solution."""
        seen = (each for place, problems in self._seen.items() if place >= first_step for each in problems.values())
        return any(matches([pattern], problem) for problem in seen)
