"""The symptoms that a lesson names are what the simulator shows."""

import re

import pytest

from core.kubernetes.apiserver.http.directory import Directory
from core.lib.kube.errors import Unavailable
from core.lib.kube.objects import condition
from core.lib.kube.resources import LEASES
from core.teaching.exercise_format.loading.registry import CATALOGUE
from core.terminal.kubectl.cli.invocation import error_text
from tests.support.teaching.labs import words

pytestmark = pytest.mark.django_db(transaction=True)

CODE_BLOCK = re.compile(r"```\n(.*?)\n```", re.DOTALL)


class Student:
    """Opens a lab at a step, and then runs commands of the scenario language."""

    def __init__(self, lab, title):
        (folder,) = CATALOGUE.glob(f"*-{lab}")
        self.desk = words.Desk(folder)
        self("begin", f"open {title}")
        self.world = self.desk.on

    def __call__(self, *commands):
        """The output of the last command."""
        return [words.execute(self.desk, command.split(), "") for command in commands][-1].strip()

    @property
    def text(self):
        step = self.desk.at.step
        return " ".join(f"{step.text} {step.result}".split())

    def type_block(self, number):
        """Runs one of the step's code blocks."""
        blocks = CODE_BLOCK.findall("\n".join([self.desk.at.step.text, *self.desk.at.step.hints]))
        return words.typed(self.desk, [blocks[number].removeprefix("kubectl ")], "")


def test_the_terminal_reports_a_dead_api_server_as_the_lesson_quotes_it():
    student = Student("who-talks-to-etcd", "Kill it, and ask")
    student("kill apiserver")
    with pytest.raises(Unavailable) as raised:
        Directory(lambda name: student.world.host.server).find(student.world.cluster.name)
    assert f"`{error_text(raised.value).partition(':')[0]}`" in student.text


def test_without_the_api_server_the_leaders_restart_and_then_carry_on():
    student = Student("who-talks-to-etcd", "Kill it, and ask")
    student("kill apiserver", "run 25s", "restart apiserver", "run 20s")
    assert "they exit, restart and wait for the API server" in student.text
    for name in ("kube-controller-manager", "kube-scheduler"):
        assert student.world.get(LEASES, "kube-system", name)["spec"]["leaseTransitions"] == 1


@pytest.mark.parametrize(
    ("victim", "output"),
    [("A-FOLLOWER", "configmap/two"), ("LEADER", 'Error from server (NotFound): configmaps "two" not found')],
)
def test_a_write_that_timed_out_is_committed_if_a_leader_logged_it(victim, output):
    student = Student("why-three", "One is left")
    student("kill LEADER", "run 3s", f"kill {victim}")
    assert "`etcdserver: request timed out`" in student.text
    assert "etcdserver: request timed out" in student.type_block(0)
    assert "This lab's cluster has no Pods" in student.text
    assert student.world.all("pods") == []
    assert student("run 20s", "next", "restart A-DEAD-MEMBER", "run 5s", "kubectl get configmap two -o name") == output


def test_a_pod_that_fits_an_idle_node_is_refused_because_of_requests():
    student = Student("where-does-it-run", "Request CPU")
    student("run 30s")
    manifest = student.desk.at.step.hints[-1].strip().removeprefix("```yaml\n").removesuffix("```")
    words.execute(student.desk, ["apply"], manifest)
    usage = re.findall(r"^worker-\d +\d+m +(\d+)%", student("run 30s", "kubectl top nodes"), re.MULTILINE)
    assert [int(percent) < 10 for percent in usage] == [True] * 3
    assert "3 Insufficient cpu" in condition(student.world.get("pods", "default", "huge"), "PodScheduled")["message"]
    student("kubectl delete deployment idle", "run 60s")
    assert student.world.get("pods", "default", "huge")["status"]["phase"] == "Running"


def test_a_dead_node_has_the_taints_that_the_lesson_names():
    student = Student("when-a-node-dies", "Power off a node")
    student("kill node/worker-2", "run 65s", "next")
    taints = {taint["key"] for taint in student.world.get("nodes", "", "worker-2")["spec"]["taints"]}
    assert taints == set(re.findall(r"`(node\.[^`]+)`", student.text))


def test_pods_of_a_dead_kubelet_stay_pending_with_a_node():
    student = Student("blind-drill", "Incident 1: no new Pods start")
    student("restart controller-manager", "run 20s", "open Incident 2: some Pods stay Pending")
    student("kubectl create deployment probe --image=nginx --replicas=3", "run 30s")
    assert "stay Pending although they have a node" in student.text
    rows = [line.split() for line in student("kubectl get pods -l app=probe -o wide").splitlines()[1:]]
    assert {row[6]: row[2] for row in rows} == {"worker-1": "Running", "worker-2": "Pending", "worker-3": "Running"}
