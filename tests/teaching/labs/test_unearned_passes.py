"""Goals that a mistake or a side effect must not meet, and components that a lab's cluster does not have."""

import pytest
import yaml

from core.lib.kube.stand_ins import Call, StandIn, configmaps_of
from core.teaching.authoring.solutions.proofs import prove
from core.teaching.exercise_format.loading.loader import read_lab
from core.teaching.expressions.compiling import Expression
from core.teaching.parsing.problems import BadLab
from core.teaching.runs.stand_ins import REFUSAL
from tests.support.teaching.classroom.graded_labs import begun, goals, play
from tests.support.teaching.labs import words
from tests.support.teaching.labs.catalog import CATALOGUE
from tests.support.teaching.labs.custom_lab import CARD, write_lab
from tests.support.teaching.labs.small_lessons import played, shown, task, write_steps

pytestmark = pytest.mark.django_db(transaction=True)

POOLS = """autoscale: "1:4"
---
apiVersion: cloud.cluster-viz.dev/v1
kind: NodePool
metadata: {name: worker, annotations: {cloud.cluster-viz.dev/first-machines: worker-5}}
---
apiVersion: cloud.cluster-viz.dev/v1
kind: NodePool
metadata: {name: spare}
spec: {replicas: 1, maxSize: 1}
"""


def diagnosis(folder, target):
    lesson = f"---\nkind: diagnose\ntitle: Find\nverb: kill\ntargets: [{target}]\n---\n"
    return write_lab(folder, lesson, CARD + POOLS)


def test_targets_are_the_first_machines_of_the_pools(tmp_path):
    with played(diagnosis(tmp_path, "kubelet/worker-5, kubelet/spare-1")) as player:
        assert {"kubelet/worker-5", "kubelet/spare-1"} <= set(player.cluster.look().parts)
    with pytest.raises(BadLab, match="not in this cluster"):
        read_lab(diagnosis(tmp_path, "kubelet/worker-1"))


def test_a_stopped_learner_keeps_its_role():
    desk = begun(2, "add etcd-3", "run 5s", "kill etcd-3", "kill etcd-2", "run 1s")
    roles = desk.at.cel_context(0, desk.player.cluster.look()).ask(Expression("[roles['etcd-3'], roles['etcd-2']]"))
    assert roles == ["learner", ""]


def test_a_timed_out_write_does_not_prove_that_the_quorum_is_back():
    desk = begun(2, "open One is left", "kill A-FOLLOWER", "kill A-FOLLOWER")
    words.typed(desk, ["create", "configmap", "two"], "")
    play(desk, "run 20s", "next", "restart A-DEAD-MEMBER", "run 10s")
    assert "two" in words.execute(desk, ["kubectl", "get", "configmaps"], "")
    assert goals(desk) == ([True, False], False)
    play(desk, "kubectl delete configmap two", "kubectl create configmap two")
    assert goals(desk) == ([True, True], False)


def test_a_worker_needs_kubeadm_upgrade_node(tmp_path):
    source, folder = CATALOGUE / "admin-cluster-upgrades", tmp_path / "upgrade"
    folder.mkdir()
    (folder / "lab.yaml").write_text((source / "lab.yaml").read_text())
    (folder / "lesson.md").write_text((source / "lesson.md").read_text())
    solution = (source / "solution.txt").read_text()
    (folder / "solution.txt").write_text(solution.replace("| kubeadm upgrade node\n", ""))
    first = next((note.text for note in prove(folder) if note.is_problem), "")
    assert "kubelet’s configuration" in first


def test_the_learners_own_stand_ins_keep_a_task_open():
    desk = begun(2, "open One is left", "kill A-FOLLOWER", "kill A-FOLLOWER")
    words.typed(desk, ["create", "configmap", "two"], "")
    play(desk, "run 20s", "next", "restart A-DEAD-MEMBER", "run 10s")
    play(desk, "kubectl -n kube-public create configmap images.stand-ins --from-literal=images=shop:dev")
    play(desk, "kubectl delete configmap two", "kubectl create configmap two")
    assert desk.at.judge() == REFUSAL
    play(desk, "kubectl -n kube-public delete configmap images.stand-ins")
    assert goals(desk) == ([True, True], False)


def test_deleting_the_stand_ins_of_a_lab_keeps_a_task_open(tmp_path):
    write_steps(tmp_path, task("objects.configmaps.exists(c, c.metadata.name == 'done')"))
    (configmap,) = configmaps_of({"Deployment/default/api": {"main": StandIn(calls=(Call("tcp://db:5432"),))}}, ())
    with (tmp_path / "lab.yaml").open("a") as card:
        card.write(f"---\n{yaml.dump(configmap)}")
    with played(tmp_path) as player:
        shown(player, "kubectl -n kube-public delete configmap images.stand-ins")
        assert "A stand-in does not count" in shown(player, "kubectl create configmap done")
