"""Chaos Mesh objects in a cluster, through the add-on and through `chaos start`."""

import json
from contextlib import closing
from dataclasses import replace

import pytest
import yaml

from core.journal.actors import TEACHER
from core.journal.events import Intervened
from core.journal.reading import newest
from core.lib.chaos_mesh.kinds import FROM_INSTRUCTOR, GROUP, PAUSE, RESOURCES
from core.lib.instance.paths import STATIC
from core.lib.kube.errors import Forbidden, Invalid
from core.lib.kube.requests import ADMIN
from core.lib.kube.resources import CRDS
from core.lib.language import speaking, translate_noted
from core.models import ChaosExperiment, Cluster, Fault, LabRun
from core.simulator.engine.injection import chaos
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.faults import NothingToDo, act
from core.teaching.game_days.guard_rails import has_chaos_objects
from core.terminal.workstation.virtual_shell import VirtualShell
from tests.support.lib.chaos_mesh.objects import delay, experiment, network, pods_of, schedule, stress
from tests.support.web.dashboard.views.htmx import said
from tests.support.world import World, played_once

pytestmark = pytest.mark.django_db(transaction=True)

NETWORK, SCHEDULES = RESOURCES["NetworkChaos"], RESOURCES["Schedule"]
ADD_ON = "/usr/share/addons/chaos-mesh.yaml"


def run(world, line, obj=None):
    with closing(VirtualShell(world.driver, world.clock)) as shell:
        output = shell.run(line, json.dumps(obj) if obj else "").output
    world.run(1)
    return output


@pytest.fixture
@played_once
def world():
    world = World(workers=1)
    run(world, "kubectl run web --image=nginx -l app=web --port=80 --expose")
    run(world, "kubectl run client --image=busybox -l app=client -- sleep 9000")
    world.apply(STATIC / "addons/chaos-mesh.yaml")
    world.run(20)
    return world


def create(world, obj):
    world.create(RESOURCES[obj["kind"]], obj)
    world.run(1)


def start(world, obj):
    chaos.start(world.cluster, json.dumps(obj), now=world.clock.now)
    world.run(1)


def pause(world, value, resource=NETWORK):
    world.patch(resource, "default", "test", {"metadata": {"annotations": {PAUSE: value}}})
    world.run(1)


def responds(world):
    return "Welcome" in run(world, "kubectl exec client -- timeout 1 wget -qO- web")


def faults(world):
    return Fault.open(world.cluster.pk).count()


def conditions(world):
    status = world.get(NETWORK, "default", "test")["status"]
    return {each["type"] for each in status["conditions"] if each["status"] == "True"}


def reasons(world):
    return [each["reason"] for each in world.all("events") if each["involvedObject"]["name"] == "test"]


BREAKING = {
    "delay": delay(),
    "delay-from": delay(**pods_of("client"), direction="from", target=pods_of("web")),
    "delay-to-service": delay(**pods_of("client"), externalTargets=["web.default.svc.cluster.local"]),
    "loss": network("loss", loss={"loss": "100", "correlation": "25"}),
    "partition": network("partition", **pods_of("client"), target=pods_of("web")),
    "partition-from": network("partition", direction="from"),
    "dns-error": experiment("DNSChaos", action="error", **pods_of("client"), patterns=["web.*"]),
    "dns-random": experiment("DNSChaos", action="random", **pods_of("client")),
    "pod-failure": experiment("PodChaos", action="pod-failure"),
}


@pytest.mark.soak
@pytest.mark.parametrize(("begin", "name"), [(start, "partition"), *((create, name) for name in BREAKING)])
def test_requests_fail_for_the_duration(world, begin, name):
    obj = BREAKING[name]
    begin(world, obj | {"spec": obj["spec"] | {"duration": "20s"}})
    world.run(8)
    assert not responds(world)
    world.run(70)
    assert responds(world)
    assert ChaosExperiment.running(world.cluster.pk) is None


@pytest.mark.soak
@pytest.mark.parametrize("begin", [create, start])
def test_kills_happen_once(world, begin):
    begin(world, experiment("PodChaos", action="container-kill", containerNames=["web"]))
    begin(world, experiment("PodChaos", "second", action="pod-kill", **pods_of("client")))
    world.run(700)
    (web,) = world.all("pods", "default")
    assert web["status"]["containerStatuses"][0]["restartCount"] == 1


def test_stress_shows_in_the_metrics(world):
    create(world, stress(cpu={"workers": 1, "load": 50}, memory={"workers": 1, "size": "10%"}))
    world.run(90)
    _, cpu, memory = run(world, "kubectl top pod web --no-headers").split()
    assert 500 <= int(cpu.removesuffix("m")) < 520
    assert int(memory.removesuffix("Mi")) > 200


def test_pausing_and_deleting_end_the_fault(world):
    create(world, delay())
    assert (conditions(world), faults(world)) == ({"Selected", "AllInjected"}, 1)
    pause(world, "true")
    assert (conditions(world), faults(world)) == ({"Selected", "AllRecovered", "Paused"}, 0)
    pause(world, None)
    assert faults(world) == 1
    with pytest.raises(Invalid, match="Cannot update chaos spec"):
        world.patch(NETWORK, "default", "test", {"spec": {"mode": "one"}})
    create(world, delay(name="second"))
    run(world, "kubectl delete networkchaos test")
    assert (len(world.all(NETWORK)), faults(world)) == (1, 1)
    assert reasons(world) == ["Started", "Applied", "Paused", "Recovered", "Deleted"]
    world.patch(NETWORK, "default", "second", {"metadata": {"finalizers": None}})
    world.api("delete", NETWORK, "default", "second")
    world.run(1)
    assert faults(world) == 0


def test_an_experiment_waits_for_its_pods_and_ignores_a_copied_status(world):
    create(world, delay(name="first"))
    create(world, delay(**pods_of("late")) | {"status": world.all(NETWORK)[0]["status"]})
    assert (conditions(world), reasons(world)) == (set(), ["Started", "Failed"])
    run(world, "kubectl run late --image=nginx -l app=late")
    world.run(11)
    assert faults(world) == 2


def test_the_recovery_waits_for_the_api_server(world):
    create(world, delay(duration="5s"))
    for verb, left in (("kill", 1), ("restart", 0)):
        act(world.cluster, verb, "apiserver", now=world.clock.now)
        world.run(8)
        assert faults(world) == left


@pytest.mark.soak
@pytest.mark.parametrize("begin", [create, start])
@pytest.mark.parametrize(
    ("obj", "starts"),
    [
        (schedule("@every 10s", delay(duration="25s")), [10, 35, 60]),
        (schedule("@every 20s", delay(duration="25s"), concurrencyPolicy="Allow"), [20, 40, 60]),
        (delay(duration="25s", scheduler={"cron": "@every 30s"}), [30, 60]),
    ],
)
def test_a_schedule_continues_in_a_fork(world, begin, obj, starts):
    began = world.now
    begin(world, obj)
    world.run(31)
    fork = World.as_it_was(checkpoint.take(world.cluster, now=world.now), "fork")
    fork.run(36)
    rows = Fault.objects.filter(cluster=fork.cluster)
    assert [row.since - began for row in rows] == pytest.approx(starts, abs=1.5)
    assert faults(fork) == 1


def test_a_schedule_limits_pauses_and_deletes_its_runs(world):
    create(world, schedule("@every 10s", delay(duration="8s"), historyLimit=2))
    world.run(41)
    assert (len(world.all(NETWORK)), faults(world)) == (2, 1)
    pause(world, "true", SCHEDULES)
    assert faults(world) == 0
    world.run(30)
    assert Fault.objects.count() == 4
    pause(world, None, SCHEDULES)
    assert faults(world) == 1
    run(world, "kubectl delete schedule test")
    assert (world.all(NETWORK), faults(world)) == ([], 0)


def test_without_the_add_on_kubectl_gives_a_hint_and_a_file_still_starts(world):
    create(world, delay())
    run(world, f"kubectl delete -f {ADD_ON}")
    assert (world.all(CRDS), faults(world)) == ([], 0)
    assert run(world, "kubectl apply -f -", delay()).endswith(f"kubectl apply -f {ADD_ON}\n")
    with pytest.raises(NothingToDo, match="no pod is selected"):
        start(world, delay(**pods_of("none")))
    start(world, delay())
    assert chaos.experiment_status(world.cluster.pk)["next"][0][1] == "NetworkChaos test ends"
    Cluster.objects.update(paused=True, clock_base=world.now)
    assert faults(world) == 1
    chaos.stop(world.cluster)
    assert faults(world) == 0


def test_other_kinds_are_named(world):
    assert "HTTPChaos is not simulated" in run(world, "kubectl apply -f -", experiment("HTTPChaos"))
    names = {"group": "litmuschaos.io", "names": {"kind": "ChaosEngine", "plural": "chaosengines"}}
    world.create(
        CRDS, {"metadata": {"name": "chaosengines.litmuschaos.io"}, "spec": world.all(CRDS)[0]["spec"] | names}
    )
    engine = experiment("ChaosEngine") | {"apiVersion": "litmuschaos.io/v1alpha1"}
    assert "Warning: cluster-viz: Litmus is not simulated" in run(world, "kubectl apply -f -", engine)


def test_the_webhooks_of_the_real_chart_are_not_called(world):
    webhook = {
        "name": "vauth.kb.io",
        "clientConfig": {"service": {"namespace": "chaos-mesh", "name": "chaos-mesh-controller-manager"}},
        "rules": [{"apiGroups": [GROUP], "apiVersions": ["*"], "operations": ["*"], "resources": ["*"]}],
        "sideEffects": "None",
        "admissionReviewVersions": ["v1"],
    }
    configuration = {"metadata": {"name": "chaos-mesh"}, "webhooks": [webhook]}
    world.create("validatingwebhookconfigurations.admissionregistration.k8s.io", configuration)
    create(world, delay())
    assert faults(world) == 1


def test_a_drill_lets_you_end_an_experiment_but_not_start_one(world):
    create(world, delay())
    LabRun.objects.create(cluster=world.cluster, lab="any", fog={"explanations": "hidden"}, moved=0)
    for verb in (
        "create",
        "apply --server-side",
        "create --as=system:chaos-controller-manager --as-group=system:masters",
    ):
        assert "until the debrief" in run(world, f"kubectl {verb} -f -", schedule("@every 1s", delay()))
    pause(world, "true")
    with pytest.raises(Forbidden, match="until the debrief"):
        pause(world, None)
    run(world, "kubectl delete networkchaos test")
    assert (world.all(NETWORK), faults(world)) == ([], 0)


def test_only_an_unfinished_experiment_delays_a_game_day(world):
    create(world, experiment("PodChaos", action="pod-kill"))
    assert not has_chaos_objects(world, world.now)
    create(world, schedule("@hourly", delay()))
    assert has_chaos_objects(world, world.now)


def test_a_user_needs_the_permission_in_each_selected_namespace(world):
    run(world, f"kubectl create role chaos --verb=create --resource={NETWORK}")
    run(world, "kubectl create rolebinding chaos --role=chaos --user=dev")
    elsewhere = delay(selector={"pods": {"kube-system": ["dns"]}})
    assert 'in the namespace "kube-system"' in run(world, "kubectl create --as=dev -f -", elsewhere)
    assert "created" in run(world, "kubectl create --as=dev -f -", delay())


@pytest.mark.parametrize("is_instructor", [False, True])
def test_a_student_cannot_attribute_a_fault_to_the_instructor(world, is_instructor):
    obj = schedule("@every 1s", delay())
    obj["metadata"]["annotations"] = {} if is_instructor else {FROM_INSTRUCTOR: "true"}
    world.api("create", SCHEDULES, "default", body=obj, user=replace(ADMIN, is_instructor=is_instructor))
    world.run(3)
    (entry,) = newest(world.cluster.pk, [Intervened], 1)
    assert (entry.event.by == TEACHER) is is_instructor


def test_the_dashboard_starts_a_pasted_file(world, client):
    def send(obj):
        form = {"verb": "start", "text": "\ufeff" + yaml.safe_dump(obj, line_break="\r\n"), "here": "chaos/"}
        return client.post(f"/clusters/{world.cluster.name}/do/programme", form, headers={"HX-Request": "true"})

    assert "IOChaos is not simulated" in said(send(experiment("IOChaos")))[0]
    assert "NetworkChaos test starts" in send(delay()).content.decode()


def test_the_warnings_of_a_file_are_translated(world):
    message = chaos.start(world.cluster, json.dumps(delay(target=pods_of("client"))), now=world.clock.now)
    with speaking("de"):
        assert "wie in Chaos Mesh" in translate_noted(message)


def test_an_update_cannot_make_a_running_experiment_invalid(world):
    create(world, delay(duration="10s"))
    output = run(world, "kubectl apply -f -", delay(duration="10s") | {"duration": "5s"})
    world.run(10)
    assert faults(world) == 0
    assert "duration: Forbidden" in output


@pytest.mark.parametrize("host", ["all.default.svc.cluster.local", "db-0.all.default.svc:80"])
def test_an_external_target_can_be_a_headless_service_or_one_of_its_pods(world, host):
    spec = {"hostname": "db-0", "subdomain": "all", "containers": [{"name": "db", "image": "nginx"}]}
    world.create("pods", {"metadata": {"namespace": "default", "name": "db", "labels": {"app": "db"}}, "spec": spec})
    run(world, "kubectl expose pod db --name=all --port=80 --cluster-ip=None")
    world.run(10)
    request = f"kubectl exec client -- timeout 1 wget -qO- {host}"
    assert "Welcome" in run(world, request)
    create(world, network("partition", **pods_of("client"), externalTargets=[host]))
    assert "Welcome" not in run(world, request)
    assert responds(world)


def test_an_experiment_waits_while_the_cluster_has_too_many_faults(world, monkeypatch):
    monkeypatch.setattr("core.simulator.faults.pods.ACTIVE_MAX", 1)
    create(world, delay(name="first", duration="5s"))
    create(world, delay())
    assert (faults(world), reasons(world)) == (1, ["Started", "Failed"])
    world.run(11)
    assert "AllInjected" in conditions(world)


def test_a_frequent_schedule_keeps_only_its_newest_ended_faults(world, monkeypatch):
    monkeypatch.setattr("core.simulator.faults.pods.ENDED_KEPT", 2)
    create(world, delay(name="lasting"))
    create(world, schedule("@every 2s", delay(duration="1s")))
    world.run(12)
    pause(world, "true", SCHEDULES)
    assert (Fault.objects.count(), faults(world)) == (3, 1)
