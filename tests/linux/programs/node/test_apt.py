"""A node installs the same packages as a container, beside those of Kubernetes."""

import pytest

from tests.support.lib.kubeadm.procedures import refused, run
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


@pytest.mark.parametrize("layout", ["managed", "kubeadm"])
def test_a_node_installs_and_removes_a_package(layout):
    world = World(layout=layout, members=1, workers=1)
    refused(world, "worker-1", "which htpasswd")
    run(world, "worker-1", "apt-get update -qq && apt-get install -y dnsutils apache2-utils && which dig htpasswd")
    assert "apache2-utils/" in run(world, "worker-1", "apt list --installed")
    run(world, "worker-1", "apt-get remove -y apache2-utils && ! which htpasswd")
    assert "cluster-viz:" in refused(world, "worker-1", "apt-get remove -y kubelet")
