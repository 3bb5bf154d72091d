"""Which volumes cannot be mounted, and why."""

import pytest

from core.kubernetes.kubelet.pod.rules.volumes import missing_volume

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("volume", "why"),
    [
        ({"secret": {"secretName": "pass"}}, 'secret "pass" not found'),
        ({"secret": {"secretName": "pass", "optional": True}}, ""),
        (
            {"secret": {"secretName": "there", "items": [{"key": "y", "path": "y"}]}},
            "references non-existent secret key: y",
        ),
        ({"projected": {"sources": [{"secret": {"name": "there"}}]}}, ""),
        (
            {"projected": {"sources": [{"secret": {"name": "pass"}}, {"configMap": {"name": "levels"}}]}},
            '[secret "pass" not found, configmap "levels" not found]',
        ),
        ({"emptyDir": {}}, ""),
    ],
    ids=str,
)
def test_a_volume_that_cannot_be_mounted_says_why(volume: dict, why: str) -> None:
    there = {("secrets", "there"): {"data": {"x": ""}}}
    pod = {
        "spec": {"volumes": [{"name": "v", **volume}], "containers": [{"name": "c", "volumeMounts": [{"name": "v"}]}]}
    }
    told = missing_volume(pod, lambda resource, name: there.get((resource, name)))
    assert told == (f'MountVolume.SetUp failed for volume "v" : {why}' if why else "")
