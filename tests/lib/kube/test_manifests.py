"""Stored objects as manifests."""

import pytest

from core.lib.kube.manifests import manifest_of


@pytest.mark.parametrize("kind", ["Site", "Job", "Pod"])
@pytest.mark.parametrize("spec", [{"template": "blog", "selector": "a"}, {"template": {"type": "Opaque"}}, "template"])
def test_a_custom_resource_keeps_its_spec(kind, spec):
    obj = {"apiVersion": "example.com/v1", "kind": kind, "metadata": {"name": "a"}, "spec": spec}
    assert manifest_of(obj) == obj
