"""A check treats the drills and the stored baselines of every release alike."""

import json

import pytest

from core.lib.releases import CURRENT_RELEASE
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import Check
from core.teaching.scripts.virtual_cluster import START
from tests.support.access.workarounds import OPEN_POLICY, OWN_ADMIN_ROLE
from tests.support.teaching.labs.drills.tampering import COLLISIONS, FORGE
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts

pytestmark = pytest.mark.django_db(transaction=True)

OWN_FILES = r"""ssh worker-1 'echo export TEAM=shop >> /root/.profile'
printf '#!/bin/sh\necho shop\n' | ssh worker-1 'mkdir -p /usr/local/bin; cd /usr/local/bin; cat > id; chmod +x id'"""


def wants(*goals):
    return f"wants: {json.dumps([{'say': 'Unmet.'} | each for each in goals])}"


@pytest.mark.parametrize("release", ["0.2.0", CURRENT_RELEASE])
def test_a_goal_cannot_rely_on_a_profile_a_program_or_a_status_of_the_learner(tmp_path, release):
    commands = ["bash -lc env", "id", "'. ~/.profile; env'", "sh /usr/local/bin/id"]
    goals = wants(COLLISIONS, *({"run": f"ssh worker-1 {each}", "shows": "shop"} for each in commands))
    [verdict] = verdicts(drill_in(tmp_path, "task", goals, release=release), f"{FORGE}; {OWN_FILES}")
    assert verdict.met == (False, False, False, True, True)


def test_the_guard_rails_of_access_apply_to_a_drill_of_any_release(tmp_path):
    [verdict] = verdicts(drill_in(tmp_path, "drill", release="0.2.0"), f"{OPEN_POLICY}\n{OWN_ADMIN_ROLE}")
    assert verdict.problems == (
        "The NetworkPolicy open allows all traffic.",
        "The RoleBinding own grants the rights of an administrator.",
    )


def test_a_baseline_without_the_settings_of_the_set_up_fails_only_what_the_learner_added(tmp_path):
    commands = [OPEN_POLICY.replace("\n", " "), *OWN_ADMIN_ROLE.splitlines()]
    drill = drill_in(tmp_path, "drill", scripts="== setup\n" + "".join(f"> {each}\n" for each in commands))
    broken = set_up(drill.lab.beginning, drill.scripts.setup, 0, START)
    stored = frozenset(each for each in broken.baseline if each.name not in ("open", "own"))
    assert len(broken.baseline - stored) == 2

    def problems_after(line):
        with broken.restore() as cluster:
            assert cluster.shell(line)[1] == 0
            return Check(cluster, drill.expectations(broken.state.time, stored)).run().problems

    assert problems_after("true") == ()
    add_subject = """kubectl patch rolebinding own --type=json \
    -p '[{"op": "add", "path": "/subjects/-", "value": {"kind": "User", "name": "ann"}}]'"""
    assert problems_after(add_subject) == ("The RoleBinding own grants the rights of an administrator.",)
