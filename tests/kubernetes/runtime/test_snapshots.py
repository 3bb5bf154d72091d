"""Which snapshot directories the containers of an image share."""

import pytest

from core.kubernetes.runtime.snapshots import chain_ids, mount_of
from tests.support.kubernetes.runtime.boxes import Box

pytestmark = pytest.mark.quick


def test_images_on_one_base_share_its_chain() -> None:
    one, other = chain_ids(["sha256:a", "sha256:b"]), chain_ids(["sha256:a", "sha256:c"])
    assert one[0] == other[0]
    assert one[1] != other[1]


def test_containers_of_one_image_share_all_but_their_own_layer() -> None:
    box = Box()
    image = box.runtime.pull_image("nginx:1.27", box.now)
    one, other = (mount_of(box.start(name=name), image) for name in ("a", "b"))
    assert one.lower == other.lower
    assert len(one.lower) == len(image.layers)
    assert one.upper != other.upper
    assert one.command.startswith(f"mount -t overlay overlay -o index=off,lowerdir={one.lower[0]}:")
