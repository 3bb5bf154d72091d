"""From being bound to running: volumes, sandbox, image, container, process. Each row is a look and what follows from it."""

import pytest

from core.kubernetes.kubelet.pod.context import SyncContext
from core.kubernetes.kubelet.pod.plan import plan
from core.kubernetes.runtime.records import Pull, RecordedEvent
from tests.support.kubernetes.kubelet.pod.looks import NOW, container, look, pod, sandbox, told

pytestmark = pytest.mark.quick

HERE = sandbox()
CONFIG_MAP = {"volumes": [{"name": "v", "configMap": {"name": "settings"}}]}
MOUNTS = [{"name": "v", "mountPath": "/v"}]
MISSING = 'MountVolume.SetUp failed for volume "v" : configmap "settings" not found'


@pytest.mark.parametrize(
    ("seen", "steps"),
    [
        pytest.param(
            look(),
            ["create the Pod sandbox, because the Pod needs a sandbox to hold its namespaces and IP address"],
            id="it-was-just-bound",
        ),
        pytest.param(
            look(sandbox=sandbox(ready_at=NOW + 0.4)),
            ["wait 0.4 s, because the sandbox network is being set up"],
            id="its-sandbox-is-being-made",
        ),
        pytest.param(
            look(sandbox=HERE),
            [
                "say Pulled",
                "create container c, because the spec requires it",
                "say Created",
                "start container c, because the container has been created",
            ],
            id="its-sandbox-and-its-image-are-there",
        ),
        pytest.param(
            look(None, container(started_at=NOW + 0.4), sandbox=HERE),
            ["wait 0.4 s, because container c is starting"],
            id="its-process-is-being-started",
        ),
        pytest.param(look(None, container(), sandbox=HERE), [], id="it-runs"),
        pytest.param(
            look(None, container(), sandbox=sandbox(boot=0, stopped_at=NOW)),
            [
                "say SandboxChanged",
                "create the Pod sandbox, because the previous sandbox did not survive the node's reboot",
            ],
            id="the-node-was-rebooted",
        ),
    ],
)
def test_what_is_next_on_the_way_to_running(seen: SyncContext, steps: list[str]) -> None:
    assert told(plan(seen)) == steps


@pytest.mark.parametrize(
    ("said", "now", "steps"),
    [
        pytest.param({}, NOW, ["say FailedMount"], id="told-at-once"),
        pytest.param({"mount": RecordedEvent(NOW, 1)}, NOW, [f"wait 0.5 s, because {MISSING}"], id="the-first-pause"),
        pytest.param({"mount": RecordedEvent(NOW, 1)}, NOW + 0.5, ["say FailedMount"], id="tried-again"),
        pytest.param({"mount": RecordedEvent(NOW, 4)}, NOW, [f"wait 4 s, because {MISSING}"], id="pauses-double"),
        pytest.param(
            {"mount": RecordedEvent(NOW, 20)}, NOW, [f"wait 122 s, because {MISSING}"], id="up-to-two-minutes"
        ),
    ],
)
def test_volumes_come_first(said: dict[str, RecordedEvent], now: float, steps: list[str]) -> None:
    assert told(plan(look(pod(spec=CONFIG_MAP, volumeMounts=MOUNTS), said=said, now=now))) == steps


def test_volumes_that_were_mounted_stay_mounted() -> None:
    assert told(plan(look(pod(spec=CONFIG_MAP, volumeMounts=MOUNTS), container(), sandbox=HERE))) == []


def image(pull: Pull | None = None, **more: object) -> SyncContext:
    """A look at a pod whose container has no attempt yet, with its latest pull."""
    wanted = pod(**{"image": "redis:7", **more})
    return look(wanted, sandbox=sandbox(pulls={"c": pull} if pull else {}, said=SAID))


SAID = {"c pull failed": RecordedEvent(NOW - 5), "c pull back-off": RecordedEvent(NOW - 5)}


def failed(at: float, reason: str = "ErrImagePull", failures: int = 1, name: str = "redis:7") -> Pull:
    return Pull(name, at, at, failures, reason, "no")


@pytest.mark.parametrize(
    ("seen", "steps"),
    [
        pytest.param(image(), ["say Pulling", "pull redis:7, because the spec requires it"], id="absent"),
        pytest.param(
            image(image="nginx:1.27", imagePullPolicy="Always"),
            ["say Pulling", "pull nginx:1.27, because the spec requires it, and its imagePullPolicy is Always"],
            id="present-but-always-pulled",
        ),
        pytest.param(
            image(imagePullPolicy="Never"), ["say ErrImageNeverPull", "say Failed"], id="absent-and-never-pulled"
        ),
        pytest.param(
            image(Pull("redis:7", NOW - 1, NOW + 2)), ["wait 2 s, because redis:7 is being pulled"], id="on-its-way"
        ),
        pytest.param(
            image(Pull("nginx:1.27", NOW - 1, NOW + 2)),
            ["say Pulling", "pull redis:7, because the spec requires it"],
            id="another-image-is-on-its-way",
        ),
        pytest.param(image(failed(NOW)), ["say Failed", "say Failed"], id="the-registry-has-just-refused"),
        pytest.param(
            image(failed(NOW - 5)),
            ["wait 5 s, because backing off because pulling redis:7 failed once"],
            id="refused-once",
        ),
        pytest.param(
            image(failed(NOW - 5, failures=3)),
            ["wait 35 s, because backing off because pulling redis:7 failed 3 times"],
            id="refused-three-times",
        ),
        pytest.param(
            image(failed(NOW - 10)), ["say Pulling", "pull redis:7, because its back-off has expired"], id="asked-again"
        ),
        pytest.param(
            image(image="No Name"), ["pull No Name, because the spec requires it"], id="no-name-is-asked-of-no-registry"
        ),
        pytest.param(
            image(failed(NOW - 5, "InvalidImageName", name="No Name"), image="No Name"),
            ["wait, because No Name is not a valid image name"],
            id="no-retry-helps-a-bad-name",
        ),
    ],
)
def test_how_an_image_is_got(seen: SyncContext, steps: list[str]) -> None:
    assert told(plan(seen)) == steps


NEEDS = {"env": [{"name": "L", "valueFrom": {"configMapKeyRef": {"name": "levels", "key": "x"}}}]}


@pytest.mark.parametrize(
    ("more", "said", "steps"),
    [
        pytest.param(NEEDS, {}, ["say Pulled", "say Failed"], id="told"),
        pytest.param(
            NEEDS,
            {"c cannot be created": RecordedEvent(NOW - 2)},
            ['wait 10 s, because configmap "levels" not found'],
            id="waited-for",
        ),
        pytest.param(
            NEEDS, {"c cannot be created": RecordedEvent(NOW - 12)}, ["say Pulled", "say Failed"], id="looked-for-again"
        ),
        pytest.param({"securityContext": {"runAsNonRoot": True}}, {}, ["say Pulled", "say Failed"], id="not-allowed"),
    ],
)
def test_a_container_that_lacks_something_is_not_created(more: dict, said: dict, steps: list[str]) -> None:
    assert told(plan(look(pod(**more), sandbox=HERE, said=said))) == steps
