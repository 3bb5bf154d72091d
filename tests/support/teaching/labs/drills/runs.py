"""Runs a drill through its views, from a cached broken cluster."""

import io
from functools import cache

import pytest

from core.models import LabRun
from core.simulator.engine.clock import ManualClock
from core.teaching.drills import jobs
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.runs.grading import grade
from core.teaching.scripts import checks
from tests.support.world import World

NAME, SEED = "service-unreachable", 7
set_up = jobs.set_up


@cache
def broken_cluster():
    return set_up(DrillLab(lab_named(NAME, SEED)))


class Learner:
    def __init__(self, client, name=NAME):
        self.client, self.url = client, client.post(f"/drills/{name}/", {"seed": SEED}).url
        self.drill = DrillLab(lab_named(name, SEED))
        self.values = self.drill.card.variant.values

    @property
    def run(self):
        return LabRun.objects.get()

    def do(self, action, *answer):
        return self.client.post(f"{self.url}do/{action}", {"answer": answer}, headers={"HX-Request": "true"}).text

    def column(self):
        return self.client.get(f"{self.url}step").text

    def diagnose(self, app="app"):
        cause = self.drill.cause.choices(SEED).index(self.drill.cause.cause)
        return self.do("answer", f"service/{self.values[app]} -n {self.values['namespace']}", cause)

    def repair(self):
        cluster, world = self.run.cluster, World.__new__(World)
        world._live_in(cluster, ManualClock(cluster.clock_base))
        selector = {"spec": {"selector": {"tier": self.values["tier"]}}}
        world.patch("services", self.values["namespace"], self.values["app"], selector)

    def check(self):
        self.do("check")
        checks.wait(self.run.pk)
        return self.column()

    def graded(self):
        rows = grade(io.BytesIO(self.client.get(f"{self.url}hand-in").content)).rows
        return [row.id for row in rows if row.passed]


@pytest.fixture
def learner(client, monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    return Learner(client)
