"""Why kube-proxy does not run in the kubeadm layout."""

from dataclasses import replace

import pytest

from core.analysis.why.chains import ask
from core.analysis.why.log_lines import last_line
from tests.support.analysis.why.asked import told
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World


@pytest.mark.django_db
def test_kube_proxy_without_its_daemonset_names_the_missing_pod():
    world = World(layout="kubeadm", members=1, workers=1)
    world.api("delete", "daemonsets.apps", "kube-system", "kube-proxy")
    world.run(40)
    why = told(ask(moment_of(world), "component/kube-proxy/worker-1"))
    assert "No Pod of the DaemonSet kube-proxy is working on worker-1" in why


@pytest.mark.django_db
def test_a_removed_container_has_no_log_line_to_quote():
    view = moment_of(World(layout="kubeadm", members=1, workers=1))
    disk = view.disk("worker-1")
    container = next(each for each in disk.containers if each.name == "kube-proxy")
    assert list(last_line(view, disk, container))
    removed = replace(container, is_removed=True)
    disk.containers.put(removed)
    assert not list(last_line(view, disk, removed))
