"""The cached size of a Pod is the one that its whole spec gives."""

import pytest

from core.kubernetes.kubelet.pod.sizes import size_of
from core.lib.kube.pods import as_written, requests_of, resources_of

pytestmark = pytest.mark.quick


def container(cpu, memory="1Gi", **more):
    return {"name": "c", "resources": {"requests": {"cpu": cpu}, "limits": {"memory": memory}}, **more}


@pytest.mark.parametrize(
    "spec",
    [
        {"containers": [{"name": "c"}]},
        {"containers": [container("100m"), container("1", "1G")]},
        {"containers": [container("100m")], "initContainers": [container("2")]},
        {"containers": [container("100m")], "initContainers": [container("2", restartPolicy="Always")]},
        {"containers": [container("100m")], "overhead": {"cpu": "50m", "memory": "1Mi"}},
        {"containers": [container("100m")], "resources": {"requests": {"cpu": "3"}}},
        {"containers": [container("100m")] * 100},
    ],
)
def test_the_size_follows_every_field_that_counts(spec):
    sums = {field: resources_of(spec, field) for field in ("limits", "requests")}
    assert size_of(spec).requests == requests_of({"spec": spec})
    assert size_of(spec).resources == {field: as_written(each, spec) for field, each in sums.items() if each}
