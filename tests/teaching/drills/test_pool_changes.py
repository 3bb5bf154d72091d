"""A check tells what node pools and the cluster autoscaler do from what the learner does."""

import pytest

from core.teaching.drills.drill_lab import DrillLab
from core.teaching.drills.script import read_script
from core.teaching.drills.verdict import Check
from core.teaching.exercise_format.loading.loader import read_lab
from tests.support.teaching.labs.drills.verdicts import drill_in, shared_set_up

pytestmark = pytest.mark.django_db

GOALS = """changes: [nodepool/worker image taints]
wants: [{that: "objects['nodepools.cloud.cluster-viz.dev'].size() == 1", say: S}]"""
PATCH = "kubectl patch nodepool worker --type=merge -p "
TAINT = PATCH + """'{"spec":{"template":{"taints":[{"key":"a","effect":"PreferNoSchedule"}]}}}'"""
BUDGET = "kubectl create pdb web --selector=app=web --min-available=1"
FLAGS = "--from-literal=scale-down-unneeded-time=10s --from-literal=scale-down-delay-after-add=10s"
SHRINK = f"kubectl create configmap cluster-autoscaler -n kube-system {FLAGS}"
FAULT, HEAL = "fail-create nodepool/worker", "heal nodepool/worker"


@pytest.mark.parametrize(
    ("setup", "commands", "problem"),
    [
        ("true", ["kubectl scale nodepool worker --replicas=3", "within 120s objects.nodes.size() == 3"], ""),
        ("true", [SHRINK, "within 700s objects.nodes.size() == 1"], ""),
        (BUDGET, [TAINT, "within 300s objects.nodes.exists(n, has(n.spec.unschedulable))"], ""),
        (FAULT, [], ""),
        ("true", ["kubectl cordon worker-1"], "is cordoned"),
        ("true", [PATCH + """'{"spec":{"maxSize":9}}'"""], "NodePool worker"),
        (FAULT, [HEAL], "fault of the cloud"),
        (FAULT, [HEAL, FAULT], "fault of the cloud"),
    ],
    ids=["added", "removed", "rollout", "fault-stays", "cordon", "other-field", "healed", "healed-for-a-while"],
)
def test_only_the_changes_of_the_learner_count(tmp_path, setup, commands, problem):
    drill_in(tmp_path, "drill", GOALS, f"== setup\n> {setup}\n")
    card = tmp_path / "sample/lab.yaml"
    card.write_text(card.read_text().replace("title:", 'autoscale: "1:4", title:'))
    drill = DrillLab(read_lab(card.parent))
    broken = shared_set_up(drill)
    assert "nodepool/worker" in broken.suspects
    with broken.restore() as cluster:
        cluster.play(read_script("repair", "".join(f"> {each}\n" for each in commands)))
        problems = Check(cluster, drill.expectations(broken.state.time, broken.baseline, broken)).run().problems
    assert [problem in each for each in problems] == [True] * bool(problem), problems
