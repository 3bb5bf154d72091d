"""The kubelet and containerd as systemd units that read their node's files."""

import pytest

from core.kubernetes.runtime.node_files import NodeFiles
from core.kubernetes.runtime.nodefs import CONTAINERD_CONFIG
from core.lib.kube.objects import condition
from core.lib.kubeadm import paths
from core.models import Component, KernelTable, VolumeContent
from core.simulator.engine.lifecycle import checkpoint
from tests.support.kubernetes.kubelet.pods import make_pod, ready
from tests.support.kubernetes.kubelet.static_pods import NODE, fault, manifest, write
from tests.support.linux.programs.node.units import edit, read, restart
from tests.support.world import World

CNI = "/etc/cni/net.d/10-cluster-viz.conflist"
OVERRIDE = "/etc/systemd/system/kubelet.service.d/20-own.conf"


@pytest.fixture
def world(db):
    return World(members=1, workers=1)


def state(world, unit="kubelet"):
    """Return the unit's state and that of its row."""
    row = Component.objects.get(cluster=world.cluster, target=f"{'runtime' if unit == 'containerd' else unit}/{NODE}")
    return world.host.systemd.status(NODE, unit).active, row.state


def log(world, unit="kubelet"):
    return "\n".join(line for _, line in world.host.systemd.log(NODE, unit)).replace('\\"', '"')


def node_ready(world):
    return condition(world.get("nodes", "", NODE), "Ready")


def test_commands_and_buttons_change_the_same_state(world):
    assert "cluster-viz" not in log(world) + log(world, "containerd")
    world.host.systemd.stop(NODE, "kubelet")
    world.run()
    assert state(world) == ("inactive", "stopped")
    fault(world, "restart", f"kubelet/{NODE}")
    assert state(world) == ("active", "running")
    fault(world, "kill", f"runtime/{NODE}")
    assert state(world, "containerd") == ("inactive", "stopped")
    assert "container runtime is down" in log(world)
    world.host.systemd.start(NODE, "containerd")
    world.run()
    assert state(world, "containerd") == ("active", "running")


def test_only_enabled_units_start_at_boot(world):
    assert world.host.systemd.disable(NODE, "kubelet").startswith("Removed ")
    fault(world, "kill", f"runtime/{NODE}")
    assert state(world) == ("active", "running")
    fault(world, "kill", f"node/{NODE}")
    fault(world, "restart", f"node/{NODE}")
    assert (state(world), state(world, "containerd")) == (("inactive", "stopped"), ("active", "running"))
    assert "kubelet.service; disabled; preset" in world.host.systemd.status(NODE, "kubelet").text


@pytest.mark.parametrize(
    ("path", "old", "new", "message"),
    [
        (paths.KUBELET_CONFIG, "ca.crt", "no.crt", "unable to load client CA file /etc/kubernetes/pki/no.crt: open"),
        (paths.KUBELET_CONFIG, "kind:", "kind", "failed to decode: yaml: line"),
        (paths.KUBELET_CONFIG, "kind:", "maxPods: many\nkind:", "cannot unmarshal string into Go struct field"),
        (paths.KUBELET_CONFIG, "containerd.sock", "crio.sock", "crio.sock: connect: no such file or directory"),
        (paths.KUBELET_DEFAULTS, "=", "=--max-pod=3", "failed to parse kubelet flag: unknown flag: --max-pod"),
        (paths.KUBELET_CONF, "server:", "host:", "stat /etc/kubernetes/bootstrap-kubelet.conf: no such file"),
    ],
)
def test_a_kubelet_with_a_bad_file_restarts_until_the_file_is_repaired(world, path, old, new, message):
    good = read(world, path)
    edit(world, path, old, new)
    assert state(world) == ("active", "running")
    restart(world, seconds=25)
    assert state(world) == ("activating", "stopped")
    assert log(world).count(message) == 3
    assert "activating (auto-restart) (Result: exit-code)" in world.host.systemd.status(NODE, "kubelet").text
    write(world, {path: good}, 4)
    assert state(world) == ("activating", "stopped")
    world.run(2)
    assert state(world) == ("active", "running")


def test_a_restart_loop_continues_in_a_copy_of_the_cluster(world):
    good = read(world, paths.KUBELET_CONFIG)
    write(world, {paths.KUBELET_CONFIG: None})
    restart(world)
    write(world, {paths.KUBELET_CONFIG: good}, 1)
    copy = World.as_it_was(checkpoint.take(world.cluster, now=world.now), "copy")
    assert state(copy) == ("activating", "stopped")
    copy.run(10)
    assert state(copy) == ("active", "running")


def test_a_drop_in_counts_only_after_daemon_reload(world):
    write(world, {OVERRIDE: "[Service]\nExecStart=\nExecStart=/usr/local/bin/kubelet\n"})
    restart(world)
    assert state(world) == ("active", "running")
    assert "Run 'systemctl daemon-reload'" in world.host.systemd.status(NODE, "kubelet").warning
    world.host.systemd.daemon_reload(NODE)
    restart(world)
    assert "(code=exited, status=203/EXEC)" in world.host.systemd.status(NODE, "kubelet").text


def test_settings_act_or_say_that_they_do_not(world):
    edit(world, paths.KUBELET_CONFIG, "/etc/kubernetes/manifests", "/srv/pods\nmaxPods: 7\nfailSwapOn: false")
    flags = 'KUBELET_EXTRA_ARGS="--cluster-dns=10.96.0.53 --v 2"\n'
    write(world, {paths.KUBELET_DEFAULTS: flags, "/srv/pods/web.yaml": manifest()})
    restart(world)
    assert world.get("nodes", "", NODE)["status"]["allocatable"]["pods"] == "7"
    (container,) = world.host.disks[NODE].containers
    assert "nameserver 10.96.0.53\n" in container.config.resolv_conf
    notice = "these kubelet settings have no effect in the simulator: failSwapOn, --v"
    assert notice in world.host.systemd.status(NODE, "kubelet").text
    assert [each["message"] for each in world.all("events") if each["reason"] == "NotSimulated"] == [notice]


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        (":6443", ":6553", "dial tcp 10.0.0.10:6553: connect: connection refused"),
        ("token: ", "token: x", 'err="Unauthorized"'),
        ("certificate-authority-data", "nothing", "x509: certificate signed by unknown authority"),
    ],
)
def test_a_kubelet_that_cannot_use_the_api_runs_only_static_pods(world, old, new, message):
    edit(world, paths.KUBELET_CONF, old, new)
    restart(world)
    world.create("pods", make_pod("bound"))
    write(world, {f"{paths.MANIFESTS}/web.yaml": manifest()}, 60)
    assert (state(world), node_ready(world)["status"]) == (("active", "running"), "Unknown")
    assert [each.pod for each in world.host.disks[NODE].containers] == ["default/web-worker-1"]
    assert [pod["metadata"]["name"] for pod in world.all("pods")] == ["bound"]
    assert message in log(world)


def test_containerd_fails_on_a_bad_file_and_its_containers_keep_running(world):
    world.create("pods", make_pod())
    write(world, {CONTAINERD_CONFIG: "version = "})
    assert restart(world, "containerd", 10).startswith("Job for containerd.service failed")
    assert "containerd: failed to load TOML: /etc/containerd/config.toml" in log(world, "containerd")
    assert node_ready(world)["message"] == "container runtime is down"
    assert [each.exits_at for each in world.host.disks[NODE].containers] == [None]
    write(world, {CONTAINERD_CONFIG: None}, 20)
    assert node_ready(world)["status"] == "True"


def test_containerd_without_its_cri_plugin_is_of_no_use_to_the_kubelet(world):
    write(world, {CONTAINERD_CONFIG: 'disabled_plugins = ["cri"]\noom_score = 1'})
    assert restart(world, "containerd", 10) == ""
    assert "oom_score has no effect" in log(world, "containerd")
    assert "unknown service runtime.v1.RuntimeService" in log(world)
    assert node_ready(world)["status"] == "False"


@pytest.mark.parametrize("broken", [None, "{", '{"plugins": [{}]}'])
def test_without_a_cni_configuration_only_pods_on_the_host_network_start(world, broken):
    good = read(world, CNI)
    write(world, {CNI: broken}, 10)
    assert "cni plugin not initialized" in node_ready(world)["message"]
    world.create("pods", make_pod())
    world.create("pods", make_pod("host", spec={"hostNetwork": True}))
    world.run(1)
    assert [each.pod for each in world.host.disks[NODE].containers] == ["default/host"]
    write(world, {CNI: good}, 10)
    assert (node_ready(world)["status"], ready(world)) == ("True", True)


def test_a_node_that_was_stored_before_it_had_units_keeps_working(world):
    write(world, {"/data/kept": "yes", CNI: None, "/etc/kubernetes": None, "/etc/systemd": None}, 0)
    stored = VolumeContent.objects.get(key=f"node/{NODE}")
    del stored.data["is_upgraded"]
    stored.save()
    KernelTable.objects.filter(name__in=("units", "journal")).delete()
    old = World.as_it_was(checkpoint.take(world.cluster, now=world.now), "old")
    fault(old, "kill", f"node/{NODE}")
    fault(old, "restart", f"node/{NODE}")
    assert (state(old), node_ready(old)["status"], read(old, "/data/kept")) == (("active", "running"), "True", "yes")


def test_the_kubelet_of_a_kubeadm_node_needs_its_certificate_and_reports_its_package(db):
    world = World(members=1, workers=1, layout="kubeadm")
    edit(world, paths.DPKG_STATUS, "1.37.0", "1.37.2")
    restart(world)
    assert world.get("nodes", "", NODE)["status"]["nodeInfo"]["kubeletVersion"] == "v1.37.2"
    other = NodeFiles(world.host.volumes, "control-plane-1").read(paths.KUBELET_CLIENT)
    write(world, {paths.KUBELET_CLIENT: other})
    restart(world)
    assert 'is forbidden: User "system:node:control-plane-1"' in log(world)
    write(world, {paths.KUBELET_CLIENT: None})
    restart(world)
    assert state(world) == ("activating", "stopped")
