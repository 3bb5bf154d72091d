"""Images share a base layer only if they are built on the same release."""

import pytest

from core.kubernetes.runtime.base_layers import base_name
from core.kubernetes.runtime.cri import Runtime
from core.kubernetes.runtime.disk import Disk
from core.kubernetes.runtime.images import resolve
from core.kubernetes.runtime.records import StoredImage, StoredLayer

pytestmark = pytest.mark.quick

STORED_DEBIAN = "sha256:bc09166082e97166f488d83cfa27581ee5c3df2e3c6a58adbaea92667b3c0bdc"  # as 0.5.0 wrote it


def runtime() -> Runtime:
    return Runtime(Disk("worker-1"), "classroom", lambda *call: None)


@pytest.mark.parametrize(
    ("one", "other"), [("nginx:1.14", "nginx:1.27"), ("debian:11", "debian:12"), ("alpine:3.19", "alpine:3.21")]
)
def test_releases_have_their_own_layers(one: str, other: str) -> None:
    assert resolve(one).layers[0].digest != resolve(other).layers[0].digest


@pytest.mark.parametrize(
    ("image", "name"),
    [
        ("nginx:1.14.2", "debian 9"),
        ("nginx:1.19", "debian 10"),
        ("nginx:1.23", "debian 11"),
        ("httpd:2.4", "debian 12"),
    ],
)
def test_base_layer_is_named_after_its_release(image: str, name: str) -> None:
    base, program, *_ = resolve(image).layers
    assert (base_name(*base), base_name(*program)) == (name, "")


@pytest.mark.parametrize("delay", [0.2, 100])
def test_pull_takes_as_long_for_any_release_of_a_base_on_the_node(delay: float) -> None:
    def times(image: str) -> list[float]:
        node = runtime()
        node.pull_image("nginx:1.27", 0.0)
        pulled = node.pull_image(image, delay)
        return [layer.done_at for layer in pulled.layers[1:]]

    assert times("nginx:1.14") == times("nginx:1.26")


def test_image_shares_the_base_layer_of_a_stored_disk() -> None:
    node, stored = runtime(), StoredLayer(STORED_DEBIAN, 28_200_000, 1.0)
    node.disk.images.put(StoredImage("docker.io/library/redis:7", "id", stored.size, 0.0, 1.0, (stored,)))
    assert node.pull_image("nginx:1.27", 10.0).layers[0] == stored
