"""Nothing that an instructor does in a student's cluster counts, and what the student does still counts."""

from dataclasses import replace
from operator import call

import pytest
import yaml
from django.core.management import call_command
from django.test import Client as Browser

from core.journal.actors import STUDENT, TEACHER, author
from core.journal.events import ClockSet, Continued, ShellUsed
from core.kubernetes.apiserver.access.kubeconfig import issue_token
from core.kubernetes.apiserver.access.shells import record_shell
from core.kubernetes.apiserver.http.incoming import Incoming
from core.kubernetes.apiserver.http.router import Router
from core.lib.kube.errors import Forbidden
from core.lib.kube.requests import BY_INSTRUCTOR, PatchType, Request
from core.models import Cluster, ClusterObject, DrillEvent, Fault, JournalEntry, LabRun, Revision
from core.simulator.engine.injection import chaos, node_drain
from core.simulator.engine.lifecycle.servers import server_of
from core.teaching.classes.enrollment import roster
from core.teaching.exercise_format.clauses import Never
from core.teaching.exercise_format.loading.registry import lab_named
from core.teaching.expressions.compiling import Expression
from core.teaching.labs.step_state import ANNOUNCED_MAX, announced_faults
from core.teaching.runs import teacher_undo
from core.teaching.scripts.virtual_cluster import state_of
from core.terminal.kubectl.client import Client, user_of
from tests.support.soak import in_soak
from tests.support.teaching.classroom.graded_labs import begun, begun_after, goals, graded, play, with_goals
from tests.support.teaching.classroom.people import student_in
from tests.support.terminal.workstation.learner import learner_at
from tests.support.web.dashboard.hand import client_of
from tests.support.web.dashboard.recorded_site import in_virtual_time

pytestmark = pytest.mark.django_db

SHOP = "objects.deployments.filter(d, d.metadata.name == 'shop')"
PODS = "objects.pods.filter(p, p.metadata.name.startsWith('shop-'))"
POD_WRITES = "history.exists(h, h.resource == 'pods')"


@pytest.fixture
def desk():
    """A student's run of a lab, with the Deployment `shop` on every node."""
    desk = begun_after(10, "kubectl create deployment shop --image=nginx --replicas=3", "run 40s")
    play(desk, "open Pull the plug")
    student_in(desk.on.cluster, "Zoë")
    Cluster.objects.update(guest=True)
    desk.on.cluster.guest = True
    assert author(desk.on.cluster, "grace") == TEACHER
    desk.at.run.has_teacher_faults = True
    return desk


def send(desk, login, verb, resource, name="", *, acting="", **more):
    client = replace(client_of(desk.on), user=user_of(login, desk.on.cluster), acting=acting)
    if acting:
        client = replace(client, groups=("system:masters",))
    client.send(Request(verb, resource, "default", name, **more))
    return play(desk, "run 30s")


def patch(desk, login, body, **more):
    return send(desk, login, "patch", "deployments.apps", "shop", body=body, patch_type=PatchType.MERGE, **more)


def scale(desk, login, replicas, **more):
    return patch(desk, login, {"spec": {"replicas": replicas}}, **more)


def holds(desk, *conditions):
    with_goals(desk, *conditions)
    return goals(desk)[0]


def test_split_ticks_nothing():
    desk = begun(10, "open Pull the plug", "push split etcd etcd-0", "run 5s")
    assert holds(desk, "cuts.size() >= 2") == [False]
    assert holds(play(desk, "heal etcd", "split etcd etcd-1"), "cuts.size() >= 2") == [True]


@pytest.mark.parametrize(
    "fault", [in_soak("kill runtime/worker-1"), "lose node/worker-1 100%", in_soak("split nodes worker-1")]
)
def test_node_stays_ready(desk, fault):
    not_ready = "objects.nodes.exists(n, n.status.conditions.exists(c, c.type == 'Ready' && c.status != 'True'))"
    play(desk, f"push {fault}", "run 10s", "kubectl create configmap unrelated", "run 80s")
    assert holds(desk, not_ready, POD_WRITES) == [False, False]
    assert holds(play(desk, "kill node/worker-2", "run 70s"), not_ready) == [True]


def test_slow_disk(desk):
    slow = "members.exists(m, fsync[m] > 0.0)"
    assert holds(play(desk, "push slow etcd-1 500ms"), slow) == [False]
    assert holds(play(desk, "slow etcd-2 300ms", "push clear etcd-2"), slow) == [True]


def test_killed_pod_has_not_restarted(desk):
    restarted = f"{PODS}.exists(p, p.status.containerStatuses[0].restartCount > 0)"
    pod = next(pod["metadata"]["name"] for pod in desk.on.all("pods", "default") if "shop" in pod["metadata"]["name"])
    assert holds(play(desk, f"push kill pod/default/{pod}", "run 90s"), restarted) == [False]
    assert holds(play(desk, f"kill pod/default/{pod}", "run 40s"), restarted) == [True]


@pytest.mark.parametrize("acting", ["", STUDENT])
def test_write_and_its_consequences(desk, acting):
    five = (f"{SHOP}[0].spec.replicas == 5", f"{SHOP}[0].status.readyReplicas == 5", f"{PODS}.size() == 5", POD_WRITES)
    assert holds(scale(desk, "grace", 5, acting=acting), *five) == [False] * 4
    assert announced_faults(desk.at) == ["the Deployment shop was changed"]
    assert holds(patch(desk, STUDENT, {"metadata": {"labels": {"a": "b"}}}), *five[:3]) == [False] * 3
    assert holds(scale(scale(desk, STUDENT, 4), STUDENT, 5), *five) == [True] * 4


def test_deletion_undoes_no_work(desk):
    send(desk, "grace", "delete", "deployments.apps", "shop")
    assert holds(desk, f"{SHOP}.size() == 1", f"{PODS}.size() == 3") == [True, True]
    never = Never("Nothing is deleted.", Expression("history.filter(h, h.did == 'deleted')"))
    assert never.check(desk.at.cel_context(desk.at.run.step, desk.at.cluster_view)).standing == "passed"
    play(desk, "kubectl create deployment shop --image=nginx", "run 20s")
    assert holds(desk, f"{PODS}.size() == 1") == [True]


@pytest.mark.parametrize("acting", [TEACHER, "grace", "system:kube-controller-manager"])
def test_student_cannot_pass_as_another(desk, acting):
    scale(play(desk, "push kill node/worker-1"), STUDENT, 1, acting=acting, options={"fieldManager": "teacher"})
    never = Never("It is not scaled.", Expression("history.filter(h, h.name == 'shop' && h.object.spec.replicas == 1)"))
    assert never.check(desk.at.cel_context(desk.at.run.step, desk.at.cluster_view)).standing == "wrong"


def test_drain(desk):
    drained = ("objects.nodes.exists(n, has(n.spec.unschedulable))", POD_WRITES, "journal.exists(j, j.kind == 'drain')")
    node_drain.drain(desk.on.host.server, "worker-1", TEACHER)
    assert holds(play(desk, "run 60s"), *drained) == [False] * 3
    node_drain.drain(desk.on.host.server, "worker-2", STUDENT)
    assert holds(play(desk, "run 60s"), *drained) == [True] * 3


def test_notice_names_an_evicted_pod_once(desk):
    node_drain.drain(desk.on.host.server, "worker-1", TEACHER)
    messages = announced_faults(play(desk, "run 60s").at)
    assert {message.split()[-1] for message in messages if "the Pod" in message} == {"deleted"}


def test_notice_keeps_a_fault_that_is_in_force(desk):
    (fault,) = announced_faults(play(desk, "push kill scheduler").at)
    for number in range(ANNOUNCED_MAX):
        send(desk, "grace", "create", "configmaps", body={"metadata": {"name": f"map-{number}"}})
    newest = [f"the ConfigMap map-{number} was created" for number in range(1, ANNOUNCED_MAX)]
    assert announced_faults(desk.at) == [fault, *newest]


def test_forged_drain_is_the_students(desk):
    forged = {node_drain.DRAIN: f'{{"since": 0, "by": "{TEACHER}", "stays": {{}}}}'}
    body = {"metadata": {"annotations": forged}, "spec": {"unschedulable": True}}
    client_of(desk.on).send(Request("patch", "nodes", "", "worker-1", body=body, patch_type=PatchType.MERGE))
    assert holds(play(desk, "run 60s"), POD_WRITES) == [True]
    assert not Revision.objects.filter(cause=BY_INSTRUCTOR).exists()


@pytest.mark.parametrize(("by", "counts"), [(TEACHER, False), (STUDENT, True)])
def test_chaos_experiment(desk, by, counts):
    text = "title T\nevery 5s\nrounds 2\nat 1s kill @next-member for 2s\nat 2s rollout deployment/default/shop redis:7"
    chaos.start(desk.on.cluster, text, by=by, now=lambda _: desk.on.now)
    seen = ("journal.exists(j, j.kind == 'fault')", f"{PODS}.exists(p, p.spec.containers[0].image == 'redis:7')")
    assert holds(play(desk, "run 60s"), *seen) == [counts] * 2


def test_submission_is_graded_as_the_page_judged():
    desk = begun(2, "open Kill the leader, and write", "kill LEADER", "run 3s")
    desk.at.run.has_teacher_faults = True
    body = {"metadata": {"name": "one"}}
    desk.on.host.server.execute(
        [Request("create", "configmaps", "default", body=body, user=user_of(""), cause=BY_INSTRUCTOR)]
    )
    assert goals(desk)[0] == [True, True, False]
    play(desk, "kubectl delete configmap one", "kubectl create configmap one", "next")
    assert graded(desk).rows[2].passed


def test_copy_for_a_check_is_without_the_instructor(desk):
    play(desk, "kubectl create configmap kept", "partition etcd-0 etcd-1", "push heal etcd-0", "push delay etcd-2 5ms")
    scale(desk, "grace", 0)
    patch(desk, STUDENT, {"spec": {"minReadySeconds": 1}})
    send(desk, "grace", "delete", "configmaps", "kept")
    send(desk, "grace", "create", "configmaps", body={"metadata": {"name": "added"}})
    state, restored = teacher_undo.without_instructor(desk.at.run, state_of(desk.on.cluster, desk.on.now), call)
    objects = {
        row["name"]: yaml.safe_load(row["value"]) for row in state.parts[ClusterObject] if row["namespace"] == "default"
    }
    assert restored == ["configmap/kept"]
    assert objects.keys() & {"kept", "added"} == {"kept"}
    assert [row["kind"] for row in state.parts[Fault] if row["healed"] is None] == ["partition"]
    (shop,) = (
        yaml.safe_load(row["value"]) for row in state.parts[ClusterObject] if row["key"].endswith("default/shop")
    )
    assert shop["spec"]["minReadySeconds"] == 1
    assert shop["status"]["readyReplicas"] == 3


@pytest.mark.django_db(transaction=True)
def test_command_on_a_node(desk):
    stopped = "parts['kubelet/worker-1'] == 'stopped'"
    with in_virtual_time(desk.on), learner_at(desk.on, step=2.0) as shell:
        assert shell.run("ssh worker-1 systemctl stop kubelet").status == 0  # without a login, so not the student
    assert holds(play(desk, "run 70s"), stopped, POD_WRITES) == [False, False]
    assert holds(play(desk, "restart kubelet/worker-1", "run 5s", "kill kubelet/worker-1"), stopped) == [True]


def test_drill_has_no_shell_for_an_instructor(desk):
    desk.at.run.events.create(kind=DrillEvent.Kind.INJECTION, time=0, revision=0)
    record_shell(desk.on.cluster, STUDENT, "node/worker-1", lambda _: desk.on.now)
    with pytest.raises(Forbidden, match="fork the cluster"):
        record_shell(desk.on.cluster, "grace", "node/worker-1", lambda _: desk.on.now)


@pytest.mark.parametrize(("groups", "commands"), [((), 0), (("system:masters",), 1)])
def test_only_an_authorized_exec_is_a_command(desk, groups, commands):
    cluster, pod = desk.on.cluster, desk.on.all("pods", "default")[0]["metadata"]["name"]
    token = issue_token(cluster, "grace", groups, 0.0, is_instructor=True)
    path = f"/clusters/{cluster.name}/api/v1/namespaces/default/pods/{pod}/exec"
    headers = [(b"authorization", f"Bearer {token}".encode()), (b"upgrade", b"websocket")]
    request = Incoming("GET", path.encode(), b"command=true&stdout=true", headers, is_websocket=True)
    Router(lambda _: desk.on.host.server, lambda: 0.0, None).answer(request)
    assert JournalEntry.objects.filter(kind=ShellUsed.kind).count() == commands


def test_kubeconfig_and_login_say_who_acts(client):
    room, ada = roster.open_class(lab_named("why-three")), Browser()
    page = ada.post("/join/", {"code": room.code, "name": "Ada"}).headers["Location"]
    cluster = Cluster.objects.get(name=page.split("/")[2])

    def is_instructor(browser):
        config = yaml.safe_load(browser.get(page.replace("lab/", "kubeconfig")).content)
        header = {"Authorization": f"Bearer {config['users'][0]['user']['token']}"}
        return server_of(cluster.pk).authenticate(header, 0.0, "").is_instructor

    assert not is_instructor(ada)
    assert not Client.of(cluster, STUDENT).user.is_instructor
    assert not LabRun.objects.get().has_teacher_faults
    assert is_instructor(client)
    assert Client.of(cluster, "").user.is_instructor
    assert LabRun.objects.get().has_teacher_faults


@pytest.mark.parametrize("fault", ["delay node/worker-1 50ms", "delay service/default/kubernetes 50ms", "kill etcd-0"])
def test_students_rollout_counts_during_a_fault(desk, fault):
    play(desk, "kubectl scale deployment shop --replicas=6", "run 1s", f"push {fault}", "run 60s")
    assert holds(desk, f"{SHOP}[0].status.readyReplicas == 6", f"{PODS}.size() == 6") == [True, True]


def test_command_line_acts_as_the_instructor():
    cluster = roster.join(roster.open_class(lab_named("why-three")), "Ada").cluster
    entries = JournalEntry.objects.filter(cluster=cluster, kind__in=[ClockSet.kind, Continued.kind])
    for verb, *arguments in (["pause"], ["step"], ["speed", "2"], ["resume"], ["reset"]):
        call_command("cluster", verb, cluster.name, *arguments)
        assert entries.latest("seq").data.get("by") == TEACHER, verb
