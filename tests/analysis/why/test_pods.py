"""A pod that has its node: why it is not heard of, why its containers are not made, do not stay, or do not answer."""

from dataclasses import replace
from typing import Any

import pytest

from core.journal.events import Intervened
from core.kubernetes.kubelet.prober import READINESS, start_prober
from core.kubernetes.runtime import Disk
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.records import Config
from core.lib.kube.objects import Obj
from tests.support.analysis.why.asked import asked
from tests.support.analysis.why.phrases import expected_phrases
from tests.support.builders import make_node, make_pod
from tests.support.volumes import claiming, make_claim
from tests.support.web.dashboard.scene import NOW, past, scene, stamp

POD = "pod/default/web"


NODE = make_node("worker-1").obj()

UNHEARD = {
    "machine off": ({"states": {"node/worker-1": "stopped"}}, "nothing is running on that node now."),
    "kubelet dead": (
        {"states": {"kubelet/worker-1": "stopped"}},
        "its containers keep running, but are not probed or restarted.",
    ),
    "cut off": (
        {"cuts": [("node/worker-1", "apiserver")]},
        "its containers keep running, but the kubelet cannot reach the API server.",
    ),
    "no API server": (
        {"states": {"apiserver": "stopped"}},
        "the kubelet still manages the Pod, but cannot report its status.",
    ),
    "no quorum": ({"members": []}, "the kubelet still manages the Pod, but etcd cannot store its reports."),
}


@pytest.mark.parametrize(("around", "says"), UNHEARD.values(), ids=UNHEARD)
def test_pod_of_a_silent_kubelet_is_told_by_its_last_word(around: dict[str, Any], says: str) -> None:
    pod = make_pod("web").on("worker-1").phase("Running").obj()
    text, _ = asked(scene(pod, NODE, **around), POD)
    assert text.startswith("Why is its status stale?")
    assert f"The kubelet last reported it as Running; {says}" in text


def test_deleted_pod_of_a_silent_kubelet_stays() -> None:
    pod = make_pod("web").on("worker-1").terminating().obj()
    text, _ = asked(scene(pod, NODE, states={"node/worker-1": "stopped"}), POD)
    assert (
        "Only the kubelet on worker-1 can confirm that its containers have stopped, and that kubelet is not reporting."
    ) in text
    assert "→ The Pod is removed when its kubelet reports again, or when you force-delete it." in text


def reported(state: dict[str, Any], last: dict[str, Any] | None = None, image: str = "nginx:1.27", **more: Any) -> Obj:
    """A pod on worker-1 whose kubelet reported its container so."""
    pod = make_pod("web").on("worker-1").image(image).phase("Running").obj()
    status = {"name": "app", "state": state, "lastState": last or {}, "restartCount": 1, "ready": False}
    pod["status"]["containerStatuses"] = [status]
    pod["status"]["conditions"] = [{"type": "Initialized", "status": "True"}]
    pod["spec"] |= more
    return pod


def waiting(reason: str, message: str = "") -> dict[str, Any]:
    return {"waiting": {"reason": reason, "message": message}}


IMAGES = {
    "no such tag": (
        reported(waiting("ErrImagePull", "…: not found"), image="nginx:nope"),
        "The image nginx:nope does not exist on docker.io.",
    ),
    "nobody knows": (
        reported(waiting("ImagePullBackOff", "pull access denied, …"), image="shopp"),
        "docker.io denied access to shopp: the image does not exist or requires credentials.",
    ),
    "never pulled": (
        reported(waiting("ErrImageNeverPull")),
        "The image nginx:1.27 is not present on worker-1, and imagePullPolicy is Never.",
    ),
    "no name": (
        reported(waiting("InvalidImageName"), image="No Name"),
        "'No Name' is not a valid image name. See spec.containers[0].image in Pod web. "
        "→ This does not resolve on its own: correct the image name.",
    ),
}


@pytest.mark.parametrize(("pod", "says"), IMAGES.values(), ids=IMAGES)
def test_container_without_an_image_says_who_does_not_have_it(pod: Obj, says: str) -> None:
    text, worst = asked(scene(pod, NODE), POD)
    assert says in text
    assert worst == "fails"


def ended(code: int, reason: str = "Error", age: float = 20, **more: Any) -> dict[str, Any]:
    return {"terminated": {"exitCode": code, "reason": reason, "finishedAt": stamp(age), **more}}


CRASH = waiting("CrashLoopBackOff")

ENDS = {
    "with an error": (
        reported(CRASH, ended(3)),
        "Why is it CrashLoopBackOff? [fails] Container app exited 20 s ago with code 3.",
    ),
    "without a time": (
        reported(CRASH, {"terminated": {"exitCode": 3}}),
        "Container app exited at an unknown time with code 3.",
    ),
    "with nothing to do": (reported(CRASH, ended(0)), "exited 20 s ago with code 0 (completed successfully)."),
    "without its program": (reported(CRASH, ended(127)), "with code 127 (command not found)"),
    "for want of memory": (
        reported(
            CRASH,
            ended(137, "OOMKilled"),
            containers=[{"name": "app", "image": "nginx", "resources": {"limits": {"memory": "64Mi"}}}],
        ),
        "Container app was OOM-killed 20 s ago: it used too much memory (limit: 64Mi).",
    ),
    "before it began": (
        reported(
            CRASH, ended(128, "StartError", message="…: error during container init: exec: no such file: unknown")
        ),
        "Container app could not be started: exec: no such file.",
    ),
    "for good": (
        reported(ended(1), restartPolicy="Never"),
        (
            "Why is it Error? [fails] Container app exited 20 s ago with code 1. → The container is not "
            "restarted because its restartPolicy is Never."
        ),
    ),
}


@pytest.mark.parametrize(("pod", "says"), ENDS.values(), ids=ENDS)
def test_container_that_ended_says_how(pod: Obj, says: str) -> None:
    disk = Disk("worker-1")
    runtime = Runtime(disk, "instant", lambda *_: None)
    sandbox = runtime.run_pod_sandbox("default/web", "uid-default-web", "10.244.1.2", NOW - 70)
    record = runtime.start_container(runtime.create_container(sandbox, "app", Config("nginx:1.27"), NOW - 60), NOW - 60)
    disk.containers.put(replace(record, exits_at=NOW - 20, code=1, reason="Error", reported=True, backoff=60.0))
    text, worst = asked(scene(pod, NODE, disks=[disk]), POD)
    assert says in text
    assert worst == "fails"


def test_container_that_runs_again_says_why_it_was_restarted() -> None:
    up = reported({"running": {"startedAt": stamp(5)}}, ended(137))
    up["status"]["conditions"].append({"type": "Ready", "status": "True"})
    killed = past(Intervened("kill", "pod/default/web"), age=20)
    text, worst = asked(scene(up, NODE, journal=[killed]), POD)
    assert "Why was it restarted? [holds] Container app exited 20 s ago with code 137 (SIGKILL)." in text
    assert "[holds] The processes of default/web were killed." in text
    assert worst == "holds"
    up["status"]["containerStatuses"][0]["lastState"] = ended(137, age=700)
    assert asked(scene(up, NODE), POD) == ("", "")


def test_container_that_its_kubelet_ended_says_which_probe_failed() -> None:
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": "e", "namespace": "default"},
        "involvedObject": {"kind": "Pod", "name": "web"},
        "message": "Container app failed liveness probe, will be restarted",
        "lastTimestamp": stamp(21),
    }
    pod = reported(CRASH, ended(137))
    pod["spec"]["containers"][0]["livenessProbe"] = {"tcpSocket": {"port": 81}}
    text, _ = asked(scene(pod, NODE, event, event_of("Unhealthy", "Liveness probe failed: i/o timeout")), POD)
    assert "The kubelet killed container app because its liveness probe failed (TCP on port 81): timed out." in text


def event_of(reason: str, message: str) -> dict:
    subject = {"kind": "Pod", "name": "web", "uid": "uid-default-web"}
    event = {"apiVersion": "v1", "kind": "Event", "metadata": {"name": reason, "namespace": "default"}}
    return event | {"involvedObject": subject, "reason": reason, "message": message, "lastTimestamp": stamp(21)}


@pytest.mark.parametrize("message", ["Stopping container app", "Init container app failed startup probe"])
def test_other_killing_events_also_lead_to_the_probe(message: str) -> None:
    events = event_of("Unhealthy", "Startup probe failed: "), event_of("Killing", message)
    assert "its startup probe failed" in asked(scene(reported(CRASH, ended(137)), NODE, *events), POD)[0]


def test_a_completed_pod_names_its_eviction() -> None:
    pod = make_pod("web").on("worker-1").phase("Succeeded").obj()
    assert "[fails] The node was low." in asked(scene(pod, NODE, event_of("Evicted", "The node was low. ")), POD)[0]


def test_pod_that_failed_as_such_says_by_which_rule() -> None:
    pod = make_pod("web").on("worker-1").phase("Failed").obj()
    pod["status"] |= {"reason": "Evicted", "message": "The node was low on resource: memory."}
    text, worst = asked(scene(pod, NODE), POD)
    assert text.startswith("Why is it Evicted? [fails] The node was low on resource: memory.")
    assert "This Pod will not run again; its controller, if it has one, creates a replacement." in text
    assert worst == "fails"


class TestReady:
    """A pod whose containers run on the disk of its node."""

    def pod(self, **probe: Any) -> tuple[Obj, Disk]:
        pod = make_pod("web").on("worker-1").image("nginx:1.27").ip("10.244.1.2").phase("Running").obj()
        pod["spec"]["containers"][0] |= probe
        pod["status"]["containerStatuses"] = [{"name": "app", "state": {"running": {}}, "restartCount": 0}]
        pod["status"]["conditions"] = [{"type": "Initialized", "status": "True"}]
        disk = Disk("worker-1")
        runtime = Runtime(disk, "instant", lambda *_: None)
        sandbox = runtime.run_pod_sandbox("default/web", "uid-default-web", "10.244.1.2", NOW - 70)
        made = runtime.create_container(sandbox, "app", Config("nginx:1.27"), NOW - 62)
        made = runtime.start_container(made, NOW - 62)
        if probe:
            start_prober(runtime.tasks, made, pod["spec"]["containers"][0], READINESS, NOW - 62)
        runtime.tasks.kernel.run(NOW)
        return pod, disk

    def test_probe_of_another_port_says_where_it_listens(self) -> None:
        pod, disk = self.pod(readinessProbe={"httpGet": {"port": 8080}})
        text, worst = asked(scene(pod, NODE, disks=[disk]), POD)
        assert text == (
            "Why is it not ready? [fails] The readiness probe of container app (GET / on port 8080) "
            "is failing: connection refused. "
            "[fails] Nothing is listening on port 8080; the container listens on 80. "
            "See spec.containers[0].readinessProbe.httpGet.port in Pod web. → In 8 s: the readiness "
            "probe runs again."
        )
        assert worst == "fails"

    def test_probe_that_has_not_looked_is_waited_for(self) -> None:
        pod, disk = self.pod(readinessProbe={"httpGet": {"port": 80}, "initialDelaySeconds": 100})
        text, worst = asked(scene(pod, NODE, disks=[disk]), POD)
        assert "The readiness probe of container app has not run yet." in text
        assert worst == "waits"

    def test_closed_gate_is_named(self) -> None:
        pod, disk = self.pod()
        pod["spec"]["readinessGates"] = [{"conditionType": "example.com/in-rotation"}]
        pod["status"]["conditions"].append({"type": "ContainersReady", "status": "True"})
        text, _ = asked(scene(pod, NODE, disks=[disk]), POD)
        assert "Its containers are ready, but these readiness gates are not True yet: example.com/in-rotation." in text

    def test_pod_whose_sandbox_is_being_created_waits_for_the_next_step(self) -> None:
        pod = make_pod("web").on("worker-1").image("nginx:1.27").obj()
        disk = Disk("worker-1")
        Runtime(disk, "realistic", lambda *_: None).run_pod_sandbox("default/web", "uid-default-web", "10.244.1.2", NOW)
        assert "the kubelet continues with the next step." in asked(scene(pod, NODE, disks=[disk]), POD)[0]

    def test_pod_that_is_about_to_be_ready_is_its_kubelets_work(self) -> None:
        pod, disk = self.pod()
        assert "The kubelet on worker-1 is starting it." in asked(scene(pod, NODE, disks=[disk]), POD)[0]


def test_pod_of_the_past_is_told_by_what_its_kubelet_complained_of() -> None:
    event = {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": "e", "namespace": "default"},
        "involvedObject": {"kind": "Pod", "name": "web"},
        "type": "Warning",
        "reason": "Unhealthy",
        "message": "Readiness probe failed: refused",
        "lastTimestamp": stamp(9),
    }
    pod = make_pod("web").on("worker-1").phase("Running").obj()
    then = replace(scene(pod, NODE, event), is_past=True)
    assert "The kubelet's latest warning: Readiness probe failed: refused." in asked(then, POD)[0]
    assert asked(replace(scene(pod, NODE), is_past=True), POD) == ("", "")


def test_pod_is_not_begun_without_its_volumes() -> None:
    pod = make_pod("web").on("worker-1").obj()
    pod["spec"]["volumes"] = [{"name": "config", "configMap": {"name": "settings"}}]
    pod["spec"]["containers"][0]["volumeMounts"] = [{"name": "config", "mountPath": "/config"}]
    text, worst = asked(scene(pod, NODE), POD)
    assert (
        'It cannot start because a volume cannot be mounted: configmap "settings" not found. '
        "See spec.volumes[0] in Pod web. → The "
        "kubelet retries the mount"
    ) in text
    assert worst == "fails"
    text, _ = asked(
        scene(claiming(make_pod("web").on("worker-1")).obj(), NODE, make_claim(storageClassName="fast")), POD
    )
    assert (
        "It cannot start until the volume of its claim data is attached and mounted. [fails] Its StorageClass fast"
        in text
    )


def test_pod_that_runs_or_is_done_raises_no_question() -> None:
    ready = make_pod("web").on("worker-1").phase("Running").obj()
    ready["status"]["conditions"] = [{"type": "Ready", "status": "True"}]
    done = make_pod("web").on("worker-1").phase("Succeeded").obj()
    assert [asked(scene(pod, NODE), POD) for pod in (ready, done)] == [("", "")] * 2


@pytest.mark.parametrize(
    ("policy", "code", "is_done"),
    [("Never", 0, True), ("Never", 1, False), ("OnFailure", 0, True), ("OnFailure", 1, False), ("Always", 0, False)],
)
def test_pod_that_outlives_one_container_names_the_others(policy: str, code: int, is_done: bool) -> None:
    pod = make_pod("web").on("worker-1").phase("Running").obj()
    states = {"export": {"terminated": {"exitCode": code}}, "shipper": {"running": {}}}
    pod["spec"] |= {"restartPolicy": policy, "containers": [{"name": name, "image": "busybox"} for name in states]}
    pod["status"]["containerStatuses"] = [{"name": name, "state": state} for name, state in states.items()]
    text, _ = asked(scene(pod, NODE), POD)
    assert ("Container export has exited, but the Pod keeps running because of shipper" in text) == is_done, text


__all__ = ["expected_phrases"]  # a fixture
PHRASES = {
    "test_container_without_an_image_says_who_does_not_have_it[never pulled]": [
        "Set imagePullPolicy to IfNotPresent, or load the image onto the node."
    ]
}
