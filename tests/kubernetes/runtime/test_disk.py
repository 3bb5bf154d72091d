"""Records and the disk they lie on: every kind comes back from its row as it was written."""

import orjson
import pytest

from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.records import (
    Config,
    Container,
    KubeletStart,
    Pull,
    RecordedEvent,
    Rules,
    Sandbox,
    State,
    StoredImage,
    StoredLayer,
    note_from_row,
)
from core.kubernetes.runtime.volume_mounts import VolumeMount

pytestmark = pytest.mark.quick

CONFIG = Config("nginx:1.27")
FULL = Config(
    "busybox",
    ("sh", "-c"),
    ("date",),
    env={"A": "1"},
    hostname="web",
    volume_mounts=(VolumeMount("/data", "data", "emptyDir", "pod/uid/data"),),
    ports=(80,),
    memory_limit=1 << 30,
    settings={"exit-after": 5.0},
)


def sandbox(key: str = "s", pod: str = "default/web", **more) -> Sandbox:
    return Sandbox(key, pod, "uid", 0, "10.244.1.2", 1, 10.0, 11.0, **more)


def container(key: str = "c", pod: str = "default/web", config: Config = CONFIG, **more) -> Container:
    digest = f"docker.io/library/nginx@sha256:{'a' * 64}"
    return Container(key, "s", pod, "uid", "c", 0, "docker.io/library/nginx:1.27", digest, 1, 10.0, config, **more)


@pytest.mark.parametrize(
    "record",
    [
        sandbox(),
        sandbox(
            pulls={"c": Pull("ngnix", 1.0, 2.0, 3, "ErrImagePull", "no")}, said={"c back-off": RecordedEvent(1.0, 2)}
        ),
        container(),
        container(config=FULL, started_at=10.0, exits_at=15.0, code=1, reason="Error", grace=30.0, replaced=True),
        StoredImage("nginx", "nginx@sha256:a", 9, 0.0, 2.0, (StoredLayer("sha256:a", 4, 1.0),)),
    ],
    ids=lambda record: type(record).__name__,
)
def test_a_record_comes_back_from_its_row(record: Sandbox | Container | StoredImage) -> None:
    assert type(record).from_row(orjson.loads(orjson.dumps(record))) == record


@pytest.mark.parametrize("note", [Rules("*nat", 5, 2, 1, 3.0), KubeletStart(2, 7.0)])
def test_a_note_comes_back_by_its_key(note: Rules | KubeletStart) -> None:
    assert note_from_row(note.key, orjson.loads(orjson.dumps(note))) == note


def test_the_record_of_a_plain_container_is_small() -> None:
    assert len(orjson.dumps(container("c" * 64))) < 1200


@pytest.mark.parametrize(
    ("times", "state"),
    [
        pytest.param({}, State.CREATED, id="nobody-has-started-it"),
        pytest.param({"started_at": 21.0}, State.CREATED, id="it-is-being-started"),
        pytest.param({"started_at": 20.0}, State.RUNNING, id="it-has-started"),
        pytest.param({"started_at": 15.0, "exits_at": 20.1}, State.RUNNING, id="it-will-end"),
        pytest.param({"started_at": 15.0, "exits_at": 20.0}, State.EXITED, id="it-has-ended"),
    ],
)
def test_the_state_of_a_container_is_a_question_of_the_clock(times: dict[str, float], state: State) -> None:
    assert container(**times).state(20.0) is state


def test_a_pod_s_records_are_found_and_removed_ones_forgotten() -> None:
    disk = Disk("worker-1")
    old, new = container("old"), container("new")
    disk.containers.fill([old])
    assert disk.containers.of_pod("default/web") == [old]
    disk.containers.put(new)
    disk.containers.put(container("other", "default/other"))
    assert disk.containers.of_pod("default/web") == [old, new]
    disk.containers.delete(old)
    disk.containers.delete(old)
    assert disk.containers.of_pod("default/web") == [new]


def test_what_was_filled_in_is_no_change() -> None:
    disk = Disk("worker-1")
    disk.containers.fill([container("old")])
    assert not disk.changed
    disk.containers.delete(container("old"))
    disk.notes.put(KubeletStart(1, 0.0))
    assert disk.take_changes() == {("containers", "old"): None, ("notes", "kubelet"): KubeletStart(1, 0.0)}
    assert not disk.changed
    disk.images.put(StoredImage("nginx", "nginx@sha256:a", 9, 0.0, 2.0, ()))
    assert list(disk.changed) == [("images", "nginx")]


def test_a_note_is_found_by_its_kind() -> None:
    disk = Disk("worker-1")
    disk.notes.put(KubeletStart(1, 0.0))
    assert disk.note(KubeletStart) == KubeletStart(1, 0.0)
    assert disk.note(Rules) is None
