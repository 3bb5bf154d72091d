"""An image volume is pulled, and shows the image's files."""

import io

import pytest

from core.simulator.engine.history import forks
from tests.support.kubernetes.kubelet.pods import container, make_pod
from tests.support.linux.network.connections import sh
from tests.support.world import World

pytestmark = pytest.mark.quick


def test_an_image_is_mounted_read_only_or_the_container_says_why_not(db):
    world = World(members=1, workers=1)
    mounts = [{"name": "v", "mountPath": "/v"}, {"name": "v", "mountPath": "/part", "subPath": "etc"}]
    for name, image in (("client", "alpine"), ("typo", "alpine:nope"), ("unknown", "acme/model:1")):
        volumes = [{"name": "v", "image": {"reference": image}}]
        world.create("pods", make_pod(name, spec={"volumes": volumes}, volumeMounts=mounts))
    world.run(25)
    assert sh(world, "grep -h ^ID= /v/etc/os-release /part/os-release") == "ID=alpine\nID=alpine"
    assert "Read-only file system" in sh(world, "touch /v/a")
    assert container(world, "typo")["state"]["waiting"]["reason"] == "ImagePullBackOff"
    assert container(world, "unknown")["state"]["waiting"]["message"].startswith("cluster-viz: ")
    assert forks.unpack(io.BytesIO(forks.pack(world.cluster)), "copy").name == "copy"
