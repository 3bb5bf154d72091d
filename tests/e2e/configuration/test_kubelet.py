"""The kubelet's settings: invalid ones stop it, and reserves, thresholds and `resolvConf` take effect."""

import pytest

from core.lib.kube.objects import is_true
from core.lib.kubeadm import files, paths
from tests.support.configuration.kubelet import start
from tests.support.kubernetes.kubelet.pods import make_pod, messages, ready, status
from tests.support.kubernetes.kubelet.static_pods import NODE, write
from tests.support.linux.programs.node.shell import on_node, on_workstation
from tests.support.linux.programs.node.units import restart
from tests.support.world import World

INVALID = {
    "failSwapOn: maybe": "cannot unmarshal string into Go struct field KubeletConfiguration.failSwapOn of type bool",
    "imageGCHighThresholdPercent: 150": "(--image-gc-high-threshold) 150 must be between 0 and 100, inclusive",
    "imageGCHighThresholdPercent: 70": "(--image-gc-low-threshold) 80 must be less than",
    "syncFrequency: often": 'time: invalid duration "often"',
    "memorySwap: true": "cannot unmarshal bool into Go struct field KubeletConfiguration.memorySwap",
    "featureGates: {Nope: true}": "unrecognized feature gate: Nope",
    "topologyManagerPolicy: best": '"best" must be one of: ["none" "best-effort"',
    "enforceNodeAllocatable: [kube-reserved]": "kubeReservedCgroup (--kube-reserved-cgroup) must be specified",
    "systemReserved: {cpu: 1}": "cannot unmarshal number into Go struct field KubeletConfiguration.systemReserved",
    "systemReserved: {gpu: '1'}": 'cannot reserve "gpu" resource',
    "kubeReserved: {memory: 8Gi}": "Expected capacity >= reservation",
    "evictionHard: {memory.free: 1Gi}": "unsupported eviction signal memory.free",
    "evictionSoft: {memory.available: 1Gi}": "grace period must be specified for the soft eviction threshold",
    "--eviction-hard=memory.available=1Gi": "malformed pair, expect string<string",
    "--address=here": 'invalid argument "here" for "--address" flag',
    "--register-with-taints=a=b:Never": "invalid taint effect",
}


@pytest.mark.parametrize("setting", INVALID)
def test_an_invalid_setting_stops_the_kubelet(setting):
    log = start(setting)
    assert INVALID[setting] in log
    assert "Started kubelet" not in log


def test_a_misspelled_field_is_unknown_and_a_real_flag_is_not():
    assert 'strict decoding error: unknown field "maxPod"' in start("maxPod: 5")
    assert "no effect in the simulator: --registry-qps" in start("--registry-qps=3")
    assert "Started kubelet" in start("--allowed-unsafe-sysctls=net.core.somaxconn")
    assert "cluster-viz" not in start("syncFrequency: 0s\nmemorySwap: {}\nlogging: {verbosity: 0}")


def test_the_kubelet_logs_that_a_minimum_reclaim_has_no_effect():
    log = start("evictionMinimumReclaim: {memory.available: 1Gi}")
    assert "no effect in the simulator: evictionMinimumReclaim" in log


@pytest.fixture
def world(db):
    return World(members=1, workers=1)


def configure(world, text):
    write(world, {paths.KUBELET_CONFIG: files.KUBELET_CONFIG + text}, 0)
    restart(world, seconds=11)


def use_memory(world, name, amount):
    world.create("pods", make_pod(name, image="polinux/stress", command=["stress", "--vm", "1", "--vm-bytes", amount]))


def test_reserves_and_hard_thresholds_reduce_what_pods_can_request_and_use(world):
    reserves = "systemReserved: {cpu: 500m, memory: 2Gi}\nkubeReserved: {memory: 1Gi}\n"
    configure(world, reserves + "evictionHard: {memory.available: 1Gi}")
    allocatable = world.get("nodes", "", NODE)["status"]["allocatable"]
    assert allocatable == {"cpu": "3500m", "memory": "4Gi", "ephemeral-storage": "100Gi", "pods": "110"}
    large = make_pod("large", resources={"requests": {"memory": "5Gi"}})
    del large["spec"]["nodeName"]
    world.create("pods", large)
    use_memory(world, "greedy", "4500M")
    world.run(20)
    assert "Insufficient memory" in status(world, "large")["conditions"][0]["message"]
    assert "low on resource: memory. Threshold quantity: 1Gi" in status(world, "greedy")["message"]


def test_a_container_that_reaches_the_reserve_is_killed(world):
    configure(world, "systemReserved: {memory: 4Gi}")
    use_memory(world, "greedy", "5G")
    world.run(20)
    assert "OOMKilled" in str(status(world, "greedy")["containerStatuses"])


def test_a_soft_threshold_reports_pressure_at_once_and_evicts_after_its_grace_period(world):
    soft = "evictionSoft: {memory.available: 50%}\nevictionSoftGracePeriod: {memory.available: 1m}\n"
    configure(world, soft + "evictionMaxPodGracePeriod: 20\nevictionPressureTransitionPeriod: 30s")
    use_memory(world, "greedy", "5G")
    world.run(55)
    assert is_true(world.get("nodes", "", NODE), "MemoryPressure")
    assert "low on resource" not in str(messages(world, "greedy"))
    world.run(20)
    assert "low on resource" in str(messages(world, "greedy"))
    assert status(world, "greedy")["phase"] == "Running"
    world.run(65)
    assert status(world, "greedy")["reason"] == "Evicted"
    assert not is_true(world.get("nodes", "", NODE), "MemoryPressure")


def test_a_pod_waits_for_the_file_in_resolv_conf_and_gets_its_search_domains(world):
    configure(world, "resolvConf: /srv/resolv.conf")
    world.create("pods", make_pod("web"))
    world.run(5)
    assert "Failed to create pod sandbox: open /srv/resolv.conf: no such file or directory" in messages(world, "web")
    write(world, {"/srv/resolv.conf": "search corp.example\n"}, 5)
    assert ready(world, "web")
    assert " cluster.local corp.example\n" in on_workstation(world, "kubectl exec web -- cat /etc/resolv.conf").output


@pytest.mark.soak
def test_a_stub_resolver_on_the_node_makes_coredns_loop_until_resolv_conf_is_set(db):
    world = World(layout="kubeadm", members=1, workers=1)

    def recreate_after(line):
        for node in ("control-plane-1", NODE):
            on_node(world, node, line)
        dns = "-n kube-system -l k8s-app=kube-dns"
        return on_workstation(world, f"kubectl delete pods {dns}; sleep 15; kubectl logs {dns}").output

    assert "[FATAL] plugin/loop" in recreate_after("echo nameserver 127.0.0.53 > /etc/resolv.conf")
    repair = f"echo resolvConf: /run/systemd/resolve/resolv.conf >> {paths.KUBELET_CONFIG}; systemctl restart kubelet"
    assert "Running configuration" in recreate_after(repair)


def test_a_backup_beside_a_manifest_hides_an_edit(world):
    manifest = f"{paths.MANIFESTS}/web.yaml"
    on_workstation(
        world, f"kubectl run web --image=nginx:1.26 --dry-run=client -o yaml | ssh {NODE} 'cat > {manifest}'"
    )
    for line, image in ((f"sed -i.bak s/1.26/1.27/ {manifest}", "nginx:1.26"), (f"rm {manifest}.bak", "nginx:1.27")):
        on_node(world, NODE, f"{line}; sleep 10")
        assert world.get("pods", "default", f"web-{NODE}")["spec"]["containers"][0]["image"] == image
