"""CoreDNS and kube-proxy as workloads of the kubeadm layout."""

import pytest

from core.analysis.why.chains import ask
from core.simulator.faults import NothingToDo, act
from tests.support.analysis.why.asked import told
from tests.support.linux.programs.control_plane.coredns import (
    DNS_LOGS,
    RESTART_DNS,
    SYSTEM,
    run,
    set_corefile,
    with_a_client,
)
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = pytest.mark.django_db


def fetch(world: World, host: str) -> str:
    return run(world, f"kubectl exec client -- wget -T 2 -qO- {host}")


@pytest.mark.parametrize("line", ["scale deployment coredns --replicas=0", "delete service kube-dns"])
def test_names_resolve_only_while_a_coredns_pod_can_be_reached(line):
    world = with_a_client()
    assert "Welcome to nginx" in fetch(world, "web")
    run(world, f"{SYSTEM} {line}; sleep 3")
    assert "bad address" in fetch(world, "web")
    assert "Welcome to nginx" in fetch(world, world.get("services", "default", "web")["spec"]["clusterIP"])


def test_a_reload_applies_hosts_rewrite_log_and_forward():
    world = with_a_client()
    rewrite = r"rewrite name regex (.*)\.corp\.$ {1}.default.svc.cluster.local"
    plugins = f"log\n{rewrite}\nhosts {{\n192.0.2.7 db.lan\nfallthrough\n}}"
    set_corefile(world, ".:53 {", f"stub:53 {{\nerrors\nforward . 172.19.0.11\n}}\n.:53 {{\n{plugins}")
    world.run(120)
    assert "Welcome to nginx" in fetch(world, "web.corp")
    assert "192.0.2.7" in run(world, "kubectl exec client -- nslookup db.lan")
    assert "SERVFAIL" in run(world, "kubectl exec client -- nslookup a.stub")
    logs = run(world, f"{DNS_LOGS} --tail=-1")
    assert '"A IN web.corp. udp' in logs
    assert "[ERROR] plugin/errors: 2 a.stub. A: read udp" in logs
    assert "no effect in the simulator: health lameduck, prometheus" in logs


def test_a_broken_corefile_is_harmless_until_the_pods_restart():
    world = with_a_client()
    set_corefile(world, "errors", "erors")
    assert "Corefile changed but reload failed" in run(world, f"sleep 120; {DNS_LOGS}")
    assert "Welcome to nginx" in fetch(world, "web")
    assert "CrashLoopBackOff" in run(world, f"{RESTART_DNS}; {SYSTEM} get pods -l k8s-app=kube-dns")
    assert "bad address" in fetch(world, "web")


def test_coredns_that_forwards_to_itself_exits():
    world = with_a_client()
    set_corefile(world, "/etc/resolv.conf", "127.0.0.1")
    assert "[FATAL] plugin/loop" in run(world, f"{RESTART_DNS}; {DNS_LOGS}")


def test_coredns_without_its_role_is_not_ready():
    world = with_a_client()
    run(world, f"kubectl delete clusterrolebinding system:coredns; {RESTART_DNS}")
    assert 'User "system:serviceaccount:kube-system:coredns" cannot list' in run(world, DNS_LOGS)
    assert "0/2" in run(world, f"{SYSTEM} get deployment coredns")


def test_kube_proxy_writes_rules_only_while_its_pod_works():
    world = with_a_client()
    edit = f"{SYSTEM} get configmap kube-proxy -o yaml | sed s/%s/%s/ | kubectl replace -f -"
    restart = f"{SYSTEM} delete pods -l k8s-app=kube-proxy; sleep 3"
    run(world, f"{edit % ('6443', '6444')}; {restart}; kubectl expose pod web --name=new; sleep 3")
    assert "172.19.0.10:6444: connect: connection refused" in run(world, f"{SYSTEM} logs daemonset/kube-proxy")
    assert "Welcome to nginx" in fetch(world, "web")
    assert "timed out" in fetch(world, "new")
    why = told(ask(moment_of(world), "component/kube-proxy/worker-1"))
    assert "No Pod of the DaemonSet kube-proxy is working on worker-1" in why
    assert "6444: connect: connection refused" in why
    with pytest.raises(NothingToDo, match="check the DaemonSet"):
        act(world.cluster, "restart", "kube-proxy/worker-1", now=world.clock.now)
    run(world, f"{edit % ('6444', '6443')}; {restart}")
    assert "Welcome to nginx" in fetch(world, "new")


def test_the_kubelet_restarts_a_killed_kube_proxy():
    world = with_a_client()
    act(world.cluster, "kill", "kube-proxy/worker-1", now=world.clock.now)
    assert "Running   1" in run(world, f"sleep 15; {SYSTEM} get pods --field-selector spec.nodeName=worker-1")
    assert world.cluster.components.get(target="kube-proxy/worker-1").state == "running"
