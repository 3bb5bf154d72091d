"""The kubelet's metrics agree with `kubectl top`, `cpu.stat` and the kubelet's summary."""

import pytest

from core.lib.kube.quantities import parse
from core.lib.kube.times import parse_timestamp
from core.simulator.faults import act
from tests.support.kubernetes.kubelet.pods import make_pod, sh
from tests.support.lib.metrics.pages import scrape
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

NODE = "/api/v1/nodes/worker-1/proxy"
METRICS = "/apis/metrics.k8s.io/v1beta1"
CPU, MEMORY = "container_cpu_usage_seconds_total", "container_memory_working_set_bytes"


@pytest.fixture
def world(transactional_db):
    world = World(workers=1, members=1)
    limits = {"limits": {"cpu": "250m", "memory": "64Mi"}}
    world.create("pods", make_pod("busy", image="busybox", command=sh("while true; do :; done"), resources=limits))
    world.create("pods", make_pod("idle"))
    world.run(40)
    return world


@pytest.mark.parametrize("path", ["metrics/resource", "metrics/cadvisor"])
def test_usage_agrees_with_kubectl_top(world, api, path):
    before = scrape(api, f"{NODE}/{path}")
    world.run(30)
    after = scrape(api, f"{NODE}/{path}")
    assert after.types[CPU] == "counter"
    for pod in ("busy", "idle"):
        top = api.get(f"{METRICS}/namespaces/default/pods/{pod}").json["containers"][0]["usage"]
        rate = (after.value(CPU, pod=pod) - before.value(CPU, pod=pod)) / 30
        assert rate == pytest.approx(float(parse(top["cpu"])), rel=0.02)
        assert after.value(MEMORY, namespace="default", pod=pod, container="c") == parse(top["memory"])


def test_throttling_agrees_with_cpu_stat(world, api):
    output, _ = on_workstation(world, "kubectl exec busy -- cat /sys/fs/cgroup/cpu.stat")
    stat = {name: int(value) for name, value in map(str.split, output.splitlines())}
    page = scrape(api, f"{NODE}/metrics/cadvisor")
    for name, value in {
        CPU: stat["usage_usec"] / 1e6,
        "container_cpu_cfs_periods_total": stat["nr_periods"],
        "container_cpu_cfs_throttled_periods_total": stat["nr_throttled"],
        "container_cpu_cfs_throttled_seconds_total": stat["throttled_usec"] / 1e6,
    }.items():
        assert 0 < page.value(name, pod="busy") == pytest.approx(value, rel=0.02)
    assert page.value("container_spec_cpu_quota", pod="busy") == 25_000
    assert page.select("container_cpu_cfs_periods_total", pod="idle") == []
    assert page.select(CPU, pod="idle")[0].labels["id"].startswith("/kubepods.slice/kubepods-besteffort.slice/")


def test_the_nodes_memory_and_start_times_agree_with_the_api(api):
    page = scrape(api, f"{NODE}/metrics/resource")
    top = api.get(f"{METRICS}/nodes/worker-1").json["usage"]
    assert page.value("node_memory_working_set_bytes") == parse(top["memory"])
    (status,) = api.get("/api/v1/namespaces/default/pods/idle").json["status"]["containerStatuses"]
    started = parse_timestamp(status["state"]["running"]["startedAt"])
    assert page.value("container_start_time_seconds", pod="idle") == started


def test_the_kubelet_reports_its_pods_and_their_disks(world, api):
    claim = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}
    world.create("persistentvolumeclaims", {"metadata": {"name": "data", "namespace": "default"}, "spec": claim})
    volumes = [{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}]
    command, mounts = sh("head -c 5000 /dev/zero > /data/file; sleep 1000"), [{"name": "data", "mountPath": "/data"}]
    writer = make_pod(
        "writer", node="", image="busybox", command=command, spec={"volumes": volumes}, volumeMounts=mounts
    )
    world.create("pods", writer)
    world.run(20)
    page = scrape(api, "/api/v1/nodes/https:worker-1:10250/proxy/metrics")
    assert (
        page.value("kubelet_running_pods") == page.value("kubelet_running_containers", container_state="running") == 3
    )
    (volume,) = api.get(f"{NODE}/stats/summary").json["pods"][-1]["volume"]
    for name in ("used", "available", "capacity"):
        assert (
            0 < page.value(f"kubelet_volume_stats_{name}_bytes", persistentvolumeclaim="data") == volume[f"{name}Bytes"]
        )


def test_a_kubelet_that_is_down_serves_no_metrics(world, api):
    act(world.cluster, "kill", "kubelet/worker-1", now=world.clock.now)
    reply = api.get(f"{NODE}/metrics/cadvisor")
    assert (reply.code, reply.json["message"]) == (
        500,
        'Get "https://172.18.0.2:10250/metrics/cadvisor": dial tcp 172.18.0.2:10250: connect: connection refused',
    )
    assert api.get("/api/v1/nodes/worker-9/proxy/metrics").code == 404


def test_the_terminal_reads_the_kubelets_pages_and_no_other_proxy(world):
    assert CPU in on_workstation(world, f"kubectl get --raw {NODE}/metrics/resource")[0]
    assert "nodeName" in on_workstation(world, f"kubectl get --raw {NODE}/stats/summary")[0]
    pod = "namespaces/default/pods/idle/proxy/metrics"
    for path in (f"/api/v1/{pod}", f"{NODE}/metrics/../../../../{pod}"):
        assert "use kubectl proxy or kubectl port-forward" in on_workstation(world, f"kubectl get --raw {path}")[0]


def test_the_cpu_time_of_a_pod_and_of_its_node_outlasts_the_containers(world, api):
    def seconds(kind, **labels):
        return scrape(api, f"{NODE}/metrics/resource").value(f"{kind}_cpu_usage_seconds_total", **labels)

    before = seconds("node")
    world.run(30)
    top = api.get(f"{METRICS}/nodes/worker-1").json["usage"]
    assert (seconds("node") - before) / 30 == pytest.approx(float(parse(top["cpu"])), rel=0.02)
    first = seconds("container", pod="busy")
    for tag in ("1.35", "1.36"):
        on_workstation(world, f"kubectl set image pod/busy c=busybox:{tag}")
        world.run(50)
    assert seconds("pod", pod="busy") == pytest.approx(first + 100 * 0.25, abs=5)
    before = seconds("node")
    world.api("delete", "pods", "default", "busy", options={"gracePeriodSeconds": 1})
    world.run(10)
    assert before < seconds("node") < before + 2
