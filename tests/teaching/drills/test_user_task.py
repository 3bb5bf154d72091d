"""A certificate from a CertificateSigningRequest is valid in one cluster only, but a check runs on a copy."""

from dataclasses import replace

import pytest

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import judge
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.scripts.virtual_cluster import START

pytestmark = pytest.mark.django_db(transaction=True)


def test_requested_certificate_counts_in_a_copy_of_the_cluster():
    drill = DrillLab(lab_named("add-a-user", 1))
    prepared = set_up(drill.lab.beginning, drill.scripts.setup, 1, START)
    with prepared.restore() as cluster:
        cluster.play(drill.scripts.repairs[0])
        state, files = cluster.state(), cluster.home_files()
    verdict = judge(state, replace(drill.expectations(prepared.state.time), files=files))
    assert verdict.met == (True, True, True)
