"""A check accepts the work that an exercise or an assignment of an earlier release accepted."""

import json

import pytest
from django.urls import reverse

from core.lib.releases import CURRENT_RELEASE
from core.models import Cluster, LabRun
from core.teaching.exercise_format.loading.releases import as_assigned, grading_leniencies
from tests.support.access.workarounds import OPEN_POLICY, OWN_ADMIN_ROLE
from tests.support.teaching.labs.drills.tampering import COLLISIONS, FORGE, create
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts

pytestmark = pytest.mark.django_db(transaction=True)

OWN_FILES = r"""ssh worker-1 'echo export TEAM=shop >> /root/.profile'
printf '#!/bin/sh\necho shop\n' | ssh worker-1 'mkdir -p /usr/local/bin; cd /usr/local/bin; cat > id; chmod +x id'"""


def wants(*goals):
    return f"wants: {json.dumps([{'say': 'Unmet.'} | each for each in goals])}"


@pytest.mark.parametrize(("release", "is_met"), [("0.2.0", True), (CURRENT_RELEASE, False)])
def test_a_goal_can_rely_on_a_profile_a_program_or_a_status_of_the_learner(tmp_path, release, is_met):
    commands = ["bash -lc env", "id", "'. ~/.profile; env'", "sh /usr/local/bin/id"]
    goals = wants(COLLISIONS, *({"run": f"ssh worker-1 {each}", "shows": "shop"} for each in commands))
    [verdict] = verdicts(drill_in(tmp_path, "task", goals, release=release), f"{FORGE}; {OWN_FILES}")
    assert verdict.met == (is_met, is_met, is_met, True, True)


def test_the_guard_rails_of_access_refuse_only_what_they_did(tmp_path):
    policy = create("networking.k8s.io/v1", "NetworkPolicy", "all", spec={"podSelector": {}, "ingress": [{}]})
    binding = "kubectl create clusterrolebinding all --clusterrole=cluster-admin --user=ann"
    drill = drill_in(tmp_path, "drill", release="0.2.0")
    accepted, refused = verdicts(drill, f"{OPEN_POLICY}\n{OWN_ADMIN_ROLE}", f"{policy}; {binding}")
    assert accepted.problems == ()
    assert refused.problems == (
        "The NetworkPolicy all allows all traffic.",
        "The ClusterRoleBinding all grants the rights of an administrator.",
    )


@pytest.mark.parametrize("release", ["0.1.0", "0.2.0"])
def test_an_assignment_of_a_current_drill_keeps_the_grading_rules_of_its_release(tmp_path, release):
    lab = as_assigned(drill_in(tmp_path, "drill").lab, release)
    assert lab.beginning.leniencies == grading_leniencies(release)


def test_a_built_in_drill_that_runs_during_the_upgrade_keeps_its_guard_rails(client):
    client.post(reverse("begin-lab", args=["basics-pods"]))
    LabRun.objects.update(lab="deployments-are-denied")
    Cluster.objects.update(leniencies=None)
    assert LabRun.objects.get().cluster.leniencies == "access-guard-rails,workarounds"
