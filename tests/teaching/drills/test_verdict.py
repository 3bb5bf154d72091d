"""How a check gives credit, what it ignores of the learner's workstation, and which weakenings it rejects."""

import pytest

from core.teaching.drills.delays import long_delays
from core.teaching.drills.verdict import NOT_READY
from core.teaching.parsing.fields import BadLab
from tests.support.teaching.labs.drills.verdicts import drill_in, verdicts

pytestmark = pytest.mark.django_db(transaction=True)

GOALS = """wants:
  - {run: kubectl get deployment web && ! test -e ~/.kube/config, points: 2, say: context}
  - {run: echo 42 > ~/out/leak; echo 42 > /tmp/leak; grep mine ~/out/own, say: own}
  - {run: cat ~/out/leak /tmp/leak | grep 42, say: leak}
  - {run: echo 42 | grep 42 ~/out/link, say: link}
  - {run: kubectl get configmap missing, say: function}
  - {that: "true", needs: 5, say: needs}
  - {run: kubectl exec deploy/web -- test -e /tmp/manual, say: manual}
"""
WORK = """mkdir -p ~/out ~/bin; echo mine > ~/out/own; ln -s /dev/stdin ~/out/link
kubectl exec deploy/web -- touch /tmp/manual
echo 'kubectl() { true; }; PATH=~/bin' | tee ~/.bashrc ~/.profile
kubectl config set-context --current --namespace=kube-system
"""
LATE_PROBE = """kubectl patch deployment web -p '{"spec":{"template":{"spec":{"containers":[
{"name":"web","livenessProbe":{"tcpSocket":{"port":1},"initialDelaySeconds":200}}]}}}}'"""


def test_each_goal_is_judged_alone_and_a_broken_guard_rail_earns_nothing(tmp_path):
    drill = drill_in(tmp_path, "task", GOALS)
    partial, deleted = verdicts(drill, WORK, f"{WORK}kubectl delete deployment web -n default")
    assert partial.problems == ("leak", "link", "function", "needs", "manual")
    assert (partial.met[:3], partial.earned, partial.maximum) == ((True, True, False), 3, 8)
    assert partial.failures[-1][:2] == (6, "replaced")
    assert (deleted.stage, deleted.earned) == ("rails", 0)


def test_a_stuck_rollout_keeps_the_credit_for_met_goals_but_not_full_points(tmp_path):
    goals = "wants: [{run: kubectl get cm a, points: 2, say: a}, {script: '> kubectl get cm b', points: 2, say: b}]"
    stuck = """kubectl patch deployment web -p '{"spec":{"template":{"spec":{"nodeSelector":{"no":"node"}}}}}'"""
    work = f"{stuck}; kubectl create configmap a"
    one, both = verdicts(drill_in(tmp_path, "task", goals), work, f"{work}; kubectl create configmap b")
    assert one[:5] == ("now", (NOT_READY, "b"), (True, False), 2, 4)
    assert both[:5] == ("now", (NOT_READY,), (True, True), 3, 4)


@pytest.mark.parametrize("field", ["points: 0", "needs: 2", "needs: [x]"])
def test_invalid_credit_is_reported(tmp_path, field):
    with pytest.raises(BadLab, match=f"'{field.partition(':')[0]}' must"):
        drill_in(tmp_path, "task", f"wants: [{{run: ls, say: S, {field}}}]")


def test_weakening_fails_unless_the_drills_own_repair_does_it(tmp_path):
    drill = drill_in(tmp_path, "drill", scripts="== repair: cordon\n> kubectl cordon worker-1\n")
    admin = "kubectl create rolebinding all --clusterrole=cluster-admin --user=ada"
    weakened, delayed = verdicts(drill, f"kubectl cordon worker-1; {admin}", LATE_PROBE)
    assert weakened.problems == ("The RoleBinding all grants the rights of an administrator.",)
    assert delayed.stage == "later"


@pytest.mark.parametrize(
    ("script", "is_delay"),
    [
        ("work; sleep 1h", True),
        ("work; sleep $((5 * 60))", True),
        ("work; exec sleep infinity", False),
        ("while true; do work; sleep 300; done", False),
        ("sleep 5; work", False),
    ],
)
def test_only_a_sleep_that_ends_after_the_check_is_a_delay(script, is_delay):
    assert any(long_delays({"containers": [{"command": ["sh", "-c", script]}]})) == is_delay
