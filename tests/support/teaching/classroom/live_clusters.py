"""Runs the clusters of a `LiveRoom` in virtual time."""

from dataclasses import replace

from core.journal.actors import STUDENT
from core.journal.traffic import counted_between, edges_in
from core.models import Cluster
from core.simulator.engine.clock import WallClock
from core.simulator.engine.lifecycle.checkpoint import NO_LIMIT
from core.teaching.classes.live_drills.board import read_board
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.starting import drill_named
from core.teaching.scripts.virtual_cluster import VirtualCluster
from tests.support.wall_clock import stop_wall_clock


class LiveClusters:
    """Teams are given by their numbers. It stops the wall clock, so time passes only in `run`."""

    def __init__(self, room):
        stop_wall_clock()
        self.room, self.live = room, room.live
        self.live.refresh_from_db()
        self.drill = DrillLab(drill_named(self.live.exercise, self.live.seed))
        self.namespace = self.drill.card.namespace
        teams = self.live.teams.all()
        self.clusters = {team.number: VirtualCluster(team.cluster, self.live.began) for team in teams}
        self._publish()

    def _as_student(self, team):
        shell = self.clusters[team].workstation()
        shell.client = replace(shell.client, user=replace(shell.client.user, name=STUDENT))
        return self.clusters[team]

    def close(self):
        for cluster in self.clusters.values():
            cluster.close()

    def run_to(self, seconds, teams=None):
        """Run the clusters of `teams`, or all, up to a time from the start."""
        for number in self.clusters if teams is None else teams:
            self.clusters[number].run_until(self.live.began + seconds)
        self._publish()

    def kubectl(self, team, arguments):
        result = self._as_student(team).shell(f"kubectl -n {self.namespace} {arguments}")
        assert result.status == 0, result.output
        self._publish()

    def repair(self, team, index=0):
        """Play one of the exercise's own repairs."""
        self._as_student(team).play(self.drill.scripts.repairs[index])
        self._publish()

    def board(self):
        self.live.refresh_from_db()
        return read_board(self.live)

    def journal_failures(self, team):
        """Return how many requests from outside the team's journal has counted as failed since the start."""
        cluster = self.clusters[team]
        entries = counted_between(cluster.cluster.pk, self.live.began + 0.001, cluster.now())
        return sum(edge.failed for edge in edges_in(entries) if not edge.source)

    def _publish(self):
        for cluster in self.clusters.values():
            cluster.save()
            row = Cluster.objects.filter(pk=cluster.cluster.pk)
            row.update(clock_base=cluster.now(), clock_anchor=WallClock().wall(), **NO_LIMIT)
