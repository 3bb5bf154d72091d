"""The lookups of steady load cost CoreDNS CPU time and memory."""

import re

import pytest

from core.lib.kubeadm.addons import COREFILE
from tests.support.analysis.incidents.readers import causes, why
from tests.support.linux.kernel.load.cluster import arrivals, expose, run_pods
from tests.support.linux.kernel.load.dns import LIMIT, QUICK_SERVER, run, send, with_web
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def total(world, figure):
    tasks = (task for task in world.host.tasks.kernel.tasks.values() if "/coredns-" in task.pod.name)
    return round(sum(getattr(task.state.load, figure) for task in tasks if task.state.load))


@pytest.mark.soak
@pytest.mark.parametrize(
    ("host", "ndots", "queries"),
    [
        ("web", 5, 2),
        ("web.default", 5, 4),
        ("web.default.svc.cluster.local", 5, 8),
        ("web.default.svc.cluster.local", 2, 2),
        ("web.default.svc.cluster.local.", 5, 2),
        ("api.example.com", 5, 8),
        ("10.96.0.99", 5, 0),
    ],
)
def test_the_search_list_multiplies_the_queries(host, ndots, queries):
    world = with_web()
    send(world, host, 100, dnsConfig={"options": [{"name": "ndots", "value": str(ndots)}]})
    assert total(world, "arrivals") == 100 * queries


@pytest.mark.soak
@pytest.mark.parametrize(
    ("cache", "millis"), [("cache 30", 240), ("", 600), ("cache 30 {\ndisable denial cluster.local\n}", 360)]
)
def test_the_cache_saves_cpu_time(cache, millis):
    world = with_web()
    world.patch("configmaps", "kube-system", "coredns", {"data": {"Corefile": COREFILE.replace("cache 30", cache)}})
    run(world, "kubectl -n kube-system delete pods -l k8s-app=kube-dns; sleep 15")
    send(world, "api.example.com", 1000)
    assert total(world, "cpu_millis") == millis


@pytest.mark.soak
def test_a_flood_kills_coredns_and_its_victims_share_one_incident():
    world = with_web()
    run_pods(world, "front", QUICK_SERVER + 'calls = [{ url = "http://web/" }]')
    expose(world, "front", "20 /")
    run(world, f"{LIMIT}cpu=100m,memory=100Mi; sleep 40")
    assert causes(world) == []
    send(world, "api.example.com", 20000)
    world.run(60)
    assert "OOMKilled" in run(world, "kubectl -n kube-system describe pods -l k8s-app=kube-dns")
    assert "bad address" in run(world, "kubectl exec shell -- wget -qO- web")
    assert causes(world) == ["create Pod client-0"]
    assert re.search(r"(?s)OOM-killed.*estimates.*client-0 sends up to \d{6} DNS", why(world, "service/front"))
    run(world, "kubectl delete pod client-0 --grace-period=1; sleep 150")
    assert arrivals(world, "web") == [20]


@pytest.mark.soak
def test_more_memory_cures_a_coredns_that_has_enough_cpu():
    world = with_web()
    send(world, "api.example.com", 12000)
    run(world, f"sleep 30; {LIMIT}memory=70Mi; sleep 60")
    assert causes(world) == ["update Deployment coredns"]
    run(world, f"{LIMIT}memory=1Gi; sleep 60")
    assert (causes(world), total(world, "arrivals")) == ([], 96000)


def test_single_lookups_wait_in_the_queue_but_probes_do_not():
    world = with_web()
    run(world, f"{LIMIT}cpu=100m,memory=1Gi; sleep 20")
    send(world, "api.example.com", 2000)
    world.run(60)
    assert "bad address" in run(world, "kubectl exec shell -- wget -qO- web")
    assert len(re.findall(r"1/1 +Running +0", run(world, "kubectl -n kube-system get pods -l k8s-app=kube-dns"))) == 2
    assert "throttled at its CPU limit" in why(world, "service/kube-system/kube-dns")


def test_clients_that_wait_slow_down_to_what_coredns_can_serve():
    world = with_web()
    run(world, f"{LIMIT}cpu=100m; sleep 20")
    run(world, "kubectl run hey --image=williamyeh/hey -- -z 1m -c 200 -disable-keepalive http://web; sleep 20")
    assert arrivals(world, "web") == [pytest.approx(3333, rel=0.02)]


def test_a_kept_connection_needs_no_lookup():
    world = with_web()
    run(world, "kubectl run hey --image=williamyeh/hey -- -z 1m -c 10 -q 10 http://web; sleep 10")
    assert (arrivals(world, "web"), total(world, "arrivals")) == ([100], 0)


def test_the_work_of_the_host_does_not_grow_with_the_rate():
    world, work = with_web(), []
    run(world, f"{LIMIT}cpu=100m,memory=1Gi; sleep 20")
    for name, rate in (("small", 10_000), ("large", 1_000_000)):
        send(world, "api.example.com", rate, name)
        before = world.host.tasks.kernel.work_done
        world.run(60)
        work.append(world.host.tasks.kernel.work_done - before)
        assert total(world, "arrivals") == 16 * rate
        run(world, f"kubectl delete pod {name}-0 --grace-period=1; sleep 20")
    assert work[1] < 1.5 * work[0]


def test_the_managed_layout_says_that_its_dns_has_no_limit():
    world = World(members=1, workers=1)
    send(world, "api.example.com", 100)
    assert "unlimited capacity" not in run(world, "kubectl get events")
    send(world, "api.example.com", 20000, "flood")
    assert "DNS, but in the managed layout it has unlimited capacity" in run(world, "kubectl describe pod flood-0")


@pytest.mark.parametrize(
    "client", ["williamyeh/hey -- http://web/", "bitnami/kubectl -- --server=https://kubernetes.default.svc get pods"]
)
def test_a_go_client_does_not_blame_the_name_when_no_server_responds(client):
    world = with_web()
    run(world, "kubectl -n kube-system scale deployment/coredns --replicas=0; sleep 10")
    log = run(world, f"kubectl run client --restart=Never --image={client}; sleep 30; kubectl logs client")
    assert re.search(r"lookup \S+: i/o timeout", log)
