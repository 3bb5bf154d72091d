"""Runs a built-in outage through its views, from a cached cluster."""

from functools import cache
from unittest.mock import Mock

import pytest

from core.simulator.jobs.client import JobClient
from core.teaching.drills import jobs, outage_debrief
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.scripts.virtual_cluster import START
from tests.support.teaching.labs.drills.runs import SEED, Learner, set_up

NAME = "sessions-no-longer-start"
UNTOUCHED_SECONDS = 70


@cache
def broken_cluster():
    return set_up(DrillLab(lab_named(NAME, SEED)))


@cache
def untouched_run():
    job = (outage_debrief.do_nothing, DrillLab(lab_named(NAME, SEED)), START, UNTOUCHED_SECONDS)
    return list(JobClient("background-check").results(lambda: job))


@pytest.fixture
def learner(client, monkeypatch):
    monkeypatch.setattr(jobs, "set_up", lambda drill: broken_cluster())
    return Learner(client, NAME)


@pytest.fixture
def cached_untouched_run(monkeypatch):
    """Let the debrief compare the learner's requests with those of a run that the tests share."""
    job_client = Mock(results=Mock(return_value=untouched_run()))
    monkeypatch.setattr(outage_debrief, "JobClient", Mock(return_value=job_client))
