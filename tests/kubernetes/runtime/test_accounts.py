"""Who a container runs as: its pod's word over its image's, and groups as containerd adds them."""

import pytest

from core.kubernetes.runtime.accounts import user_of
from core.kubernetes.runtime.images import resolve
from core.kubernetes.runtime.records import User

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("image", "context", "user"),
    [
        pytest.param("nginx", {}, User(0, 0, (0,)), id="root-by-its-image"),
        pytest.param("busybox", {}, User(0, 0, (0, 10)), id="root-is-in-groups"),
        pytest.param("busybox", {"supplementalGroupsPolicy": "Strict"}, User(0, 0, (0,)), id="groups-of-the-pod-only"),
        pytest.param("registry.k8s.io/pause:3.10", {}, User(65535, 65535, (65535,)), id="a-number-of-its-image"),
        pytest.param(
            "registry.k8s.io/coredns/coredns:v1.12.0", {}, User(65532, 65532, (65532,)), id="a-name-of-its-image"
        ),
        pytest.param("busybox", {"runAsUser": 1000}, User(1000, 0, (0,)), id="the-group-is-root-s"),
        pytest.param("busybox", {"runAsUser": 4}, User(4, 100, (100,)), id="or-that-of-the-user"),
        pytest.param(
            "busybox",
            {"runAsUser": 1000, "runAsGroup": 3000, "fsGroup": 2000, "supplementalGroups": [4000]},
            User(1000, 3000, (2000, 3000, 4000)),
            id="all-of-it",
        ),
        pytest.param("own/app", {}, None, id="nobody-knows"),
        pytest.param("own/app", {"runAsUser": 7}, User(7, 0, (0,)), id="but-the-pod-says-so"),
    ],
)
def test_the_pod_goes_before_the_image(image: str, context: dict[str, object], user: User | None) -> None:
    assert user_of(resolve(image), context) == user
