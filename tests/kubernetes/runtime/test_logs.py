"""`kubectl logs`: what a container's processes have written."""

import pytest

from core.kubernetes.runtime.logs import NoSuchContainer, logs
from tests.support.kubernetes.runtime.boxes import Box

pytestmark = pytest.mark.quick

TICKS = "while true; do echo tick; sleep 10; done"


def test_logs_are_what_was_printed_by_now() -> None:
    box = Box()
    ticking = box.at(125.0, box.script(TICKS))
    assert logs(box.disk, ticking.id, 125.0) == "tick\n" * 3
    assert logs(box.disk, ticking.id, 125.0, since=105.0) == "tick\n" * 2
    assert logs(box.disk, ticking.id, 125.0, tail=1, timestamps=True) == "1970-01-01T00:02:00.000000000Z tick\n"
    assert logs(box.disk, ticking.id, 125.0, tail=0) == ""


def test_nothing_is_printed_after_the_end() -> None:
    box = Box()
    stopped = box.runtime.stop_container(box.script(TICKS), 101.0, 0)
    assert logs(box.disk, stopped.id, 200.0) == "tick\n"


@pytest.mark.parametrize(
    ("image", "command", "says"),
    [
        pytest.param("redis:7", (), "Ready to accept connections", id="as-the-catalogue-has-it"),
        pytest.param("mysql", (), "Database is uninitialized and password option is not specified", id="a-complaint"),
        pytest.param("python:3.12", ("python", "-c", "1"), "is not simulated", id="a-program-that-is-not-simulated"),
        pytest.param("nginx", ("notexist",), "", id="a-program-that-never-ran"),
    ],
)
def test_images_print_what_they_are_known_for(image: str, command: tuple[str, ...], says: str) -> None:
    box = Box()
    text = logs(box.disk, box.at(200.0, box.start(image, *command)).id, 200.0)
    assert says in text
    assert bool(says) is bool(text)


def test_a_container_that_is_gone_says_so() -> None:
    box = Box()
    made = box.start()
    box.runtime.remove_container(made, box.now)
    with pytest.raises(NoSuchContainer, match="unable to retrieve container logs for containerd://"):
        logs(box.disk, made.id, 125.0)
