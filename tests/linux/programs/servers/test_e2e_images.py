"""The images of Kubernetes' end-to-end tests have the files and paths that those tests use."""

import pytest

from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.linux.network.connections import sh
from tests.support.world import World

pytestmark = pytest.mark.quick

IMAGES = "registry.k8s.io/e2e-test-images"


def test_the_images_serve_what_the_real_ones_do(db):
    world = World(members=1, workers=1)
    world.create("pods", make_pod("client", image=f"{IMAGES}/agnhost:2.53", args=["nettest"]))
    world.create("pods", make_pod("nautilus", image=f"{IMAGES}/nautilus:1.7"))
    for name in ("free", "confined"):
        context = {"runAsUser": 1000, "allowPrivilegeEscalation": name == "free"}
        world.create(
            "pods", make_pod(name, image=f"{IMAGES}/nonewprivs:1.3", command=["sleep", "99"], securityContext=context)
        )
    world.run(20)
    assert sh(world, "ls /localhost.crt /localhost.key /uploads >/dev/null; id -un 1000") == "user-defined-in-image"
    written = sh(world, """curl -s -d '{"Source":"a"}' localhost:8080/write; curl -s localhost:8080/read""")
    assert '"Received":{"a":1}' in "".join(written.split())
    assert "nautilus.jpg" in sh(world, "curl -s localhost/data.json", "nautilus")
    assert [sh(world, "nnp", name) for name in ("free", "confined")] == ["Effective uid: 0", "Effective uid: 1000"]
