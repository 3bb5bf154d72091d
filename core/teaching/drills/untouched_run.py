"""Runs an outage without a learner, and records when each link of its chain happens. Use it in a job."""

from math import ceil

from core.simulator.engine.lifecycle import checkpoint
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.link_diagram import LinkDiagram, record_diagram
from core.teaching.drills.setup import AFTER, NODES_READY, create_objects
from core.teaching.drills.steps import Link
from core.teaching.expressions.cel_context import CelContext, Mark, mark
from core.teaching.expressions.compiling import NotYet
from core.teaching.scripts.virtual_cluster import POLL, VirtualCluster

CHAIN_SECONDS = 600  # after the drill opens, by which every link must have happened


class UntouchedRun(VirtualCluster):
    """`times` has the virtual time at which each link was first true, and `diagrams` the diagram of that time.

    `since` is the start of the set-up script.
    """

    pending: tuple[Link, ...] = ()
    times: dict[Link, float]
    diagrams: dict[Link, LinkDiagram]
    since: Mark

    def run(self, seconds: float) -> None:
        """Let virtual time pass, and test the links that have not happened every `POLL` seconds."""
        end = self.now() + seconds
        for _ in range(max(1, ceil(seconds / POLL))):
            self.run_until(min(end, self.now() + POLL))
            for link in self.pending:
                context = CelContext(self.look(), self.since)
                if _has_happened(link, context):
                    self.times[link] = self.now()
                    self.diagrams[link] = record_diagram(link, context)
            self.pending = tuple(link for link in self.pending if link not in self.times)


def _has_happened(link: Link, context: CelContext) -> bool:
    try:
        return context.ask(link.that) is True
    except NotYet:
        return False


def open_outage(drill: DrillLab, start: float) -> tuple[UntouchedRun, list[Link]]:
    """Return the cluster as the drill opens, and the links that were true before the set-up. Raises ScriptFailed."""
    with UntouchedRun.create(drill.lab.beginning, drill.card.seed, start) as cluster:
        cluster.run(NODES_READY)
        create_objects(cluster, drill.lab.beginning)
        cluster.pending, cluster.times, cluster.since = drill.debrief.chain, {}, mark(cluster.look())
        cluster.diagrams = {}
        cluster.run(0)
        premature = list(cluster.times)
        cluster.play(drill.scripts.setup)
        cluster.run(AFTER)
        cluster.save()
    # A learner's cluster is also a copy, whose components have started again.
    copy = UntouchedRun.restore(checkpoint.take(cluster.cluster, now=cluster.now()))
    copy.pending, copy.times, copy.since = cluster.pending, cluster.times, cluster.since
    copy.diagrams = cluster.diagrams
    return copy, premature
