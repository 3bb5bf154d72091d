"""Wrong and unusual solutions of the exercises about access, and the format of the goals."""

from fnmatch import fnmatchcase
from functools import cache
from pathlib import Path
from string import Template

import pytest
import yaml

from core.lib.language import speaking, translate_noted
from core.teaching.drills.baseline import ACCESS
from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.setup import set_up
from core.teaching.drills.verdict import Check
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.parsing.fields import BadLab
from core.teaching.scripts.virtual_cluster import START
from tests.support.access.workarounds import OPEN_POLICY, OWN_ADMIN_ROLE
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts

pytestmark = pytest.mark.django_db(transaction=True)

SOLUTIONS = yaml.safe_load(Path(__file__).with_name("solutions.yaml").read_text())
FUNCTIONS = """set -e
k() { kubectl -n $namespace "$@"; }
add() { k patch $1 --type=json -p '[{"op":"add","path":"'$2'","value":'"$3"'}]'; }
"""


@cache
def opened(name):
    drill = DrillLab(lab_named(name, 1))
    return drill, set_up(drill.lab.beginning, drill.scripts.setup, 1, START)


@pytest.mark.parametrize(("name", "case"), [(name, case) for name, cases in SOLUTIONS.items() for case in cases])
def test_solution(name, case):
    drill, broken = opened(name)
    values = drill.card.variant.values
    with broken.restore() as cluster:
        cluster.play(drill.scripts.repairs[0])
        output, status = cluster.shell(Template(FUNCTIONS + case["run"]).safe_substitute(values))
        assert status == 0, output
        verdict = Check(cluster, drill.expectations(broken.state.time, broken.baseline)).run()
    assert (verdict.earned < verdict.maximum) == ("reason" in case), verdict
    if "reason" in case:
        reason = verdict.failures[0].reason
        assert fnmatchcase(reason or verdict.problems[0], Template(case["reason"]).substitute(values))
        with speaking("de"):
            english = {"the", "new", "every", "external"} & set(translate_noted(reason).split())
            assert list(english) == [], translate_noted(reason)


def test_a_run_stores_the_snapshot_only_for_access_goals(tmp_path):
    drill, broken = opened("authorize-a-pipeline")
    [snapshot] = [value for rail, *_, value in drill.baseline_to_store(broken.baseline) if rail == ACCESS]
    assert len(snapshot) < 8000
    assert drill.expectations(broken.state.time).access_snapshot() == snapshot  # as for a run that has stored none
    assert snapshot not in str(drill_in(tmp_path, "drill").baseline_to_store(broken.baseline))


def test_guard_rails_notice_full_access_in_other_forms(tmp_path):
    policy, role = verdicts(drill_in(tmp_path, "drill"), OPEN_POLICY, OWN_ADMIN_ROLE)
    assert policy.problems == ("The NetworkPolicy open allows all traffic.",)
    assert role.problems == ("The RoleBinding own grants the rights of an administrator.",)


def test_goals_take_address_ranges_all_namespaces_and_urls(tmp_path):
    goals = """wants:
  - {connections: [allow: {from: {namespace: '*'}, to: {workload: deployment/web}, ports: [80-90]}], say: a}
  - {connections: [allow: {from: {cidr: 192.0.2.0/24}, to: {workload: deployment/web}, ports: [80]}], say: b}
  - {connections: [deny: {to: {workload: deployment/absent}}], say: c}
  - {permissions: {user: developer, required: [{verbs: [get], urls: [/version, /metrics]}]}, say: d}"""
    [verdict] = verdicts(drill_in(tmp_path, "task", goals), OPEN_POLICY)
    assert verdict.met == (True, False, False, False)
    for failure, part in zip(verdict.failures, ("192.0.2.0-192.0.2.255", "no Pods", "get /metrics"), strict=True):
        assert part in failure.reason


@pytest.mark.parametrize(
    ("goal", "message"),
    [
        ("connections: []", "1 to 20 rules"),
        ("connections: [block: {}]", "exactly one of: allow"),
        ("connections: [deny: {ports: [70000]}]", "not a port"),
        ("connections: [deny: {to: {cidr: nowhere}}]", "IPv4 range"),
        ("connections: [deny: {to: {workload: web}}]", "KIND/NAME"),
        ("connections: [deny: {to: {labels: {a: [1]}}}]", "must be strings"),
        ("connections: [deny: {to: {pod: web}}]", "unknown field 'pod'"),
        ("permissions: {}", "one subject"),
        ("permissions: {user: a, exact: false}", "give 'required'"),
        ("permissions: {user: a, required: [verbs: [get]]}", "either 'resources' or 'urls'"),
        ("permissions: {user: a, required: [{verbs: [get], resources: [deployments]}]}", "no request needs"),
    ],
)
def test_invalid_goal_is_reported(tmp_path, goal, message):
    with pytest.raises(BadLab, match=message):
        drill_in(tmp_path, "task", f"wants: [{{{goal}, say: wrong}}]")
