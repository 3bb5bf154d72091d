"""A security context has its effect in the container, or the Pod says why it does not run."""

import io
import json

import pytest

from core.kubernetes.runtime.nodefs import CONTAINERD_CONFIG
from core.lib.kubeadm import containerd, files, paths
from core.models import Container
from core.simulator.engine.history import forks
from tests.support.analysis.why.asked import asked
from tests.support.configuration.kubelet import start as start_kubelet
from tests.support.kubernetes.kubelet.pods import container, make_pod, messages, ready, status
from tests.support.linux.network.connections import sh
from tests.support.linux.programs.node.shell import on_node
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

NODE = "worker-1"
PORT_START, BACKLOG = "net.ipv4.ip_unprivileged_port_start", "net.core.somaxconn"
DENY = """#include <tunables/global>
profile strict flags=(attach_disconnected) {
  file,
  deny /tmp/** w,
  deny /etc/pass* r,
}"""


@pytest.fixture
def cluster(db):
    return World(members=1, workers=1)


def start(cluster, name, security=None, **more):
    cluster.create(
        "pods", make_pod(name, image="busybox", command=["sleep", "999"], securityContext=security or {}, **more)
    )
    cluster.run(15)


def with_sysctl(name, value):
    return {"securityContext": {"sysctls": [{"name": name, "value": value}]}}


def install(cluster, path, text, then="true"):
    assert on_node(cluster, NODE, f"mkdir -p $(dirname {path}) && cat > {path} && {then}", text) == ("", 0)
    cluster.run(15)


def localhost(name):
    return {"type": "Localhost", "localhostProfile": name}


@pytest.mark.parametrize(
    ("security", "fields"),
    [
        ({"capabilities": {"add": ["NET_ADMIN"]}}, "00000000a80435fb 0 0"),
        ({"capabilities": {"add": ["ALL"], "drop": ["chown"]}}, "000001fffffffffe 0 0"),
        ({"capabilities": {"drop": ["all"]}, "seccompProfile": {"type": "RuntimeDefault"}}, "0000000000000000 0 2"),
        (
            {"privileged": True, "capabilities": {"drop": ["ALL"]}, "seccompProfile": localhost("a")},
            "000001ffffffffff 0 0",
        ),
        ({"allowPrivilegeEscalation": False}, "00000000a80425fb 1 0"),
    ],
)
def test_proc_shows_the_privileges(cluster, security, fields):
    start(cluster, "client", security)
    assert sh(cluster, "echo $(grep -E 'CapEff|NoNewPrivs|Seccomp:' /proc/1/status | cut -f2)") == fields
    assert ("vda1" in sh(cluster, "ls /dev")) == ("privileged" in security)


def test_network_tools_need_effective_capabilities(cluster):
    start(cluster, "client", {"runAsUser": 1, "capabilities": {"add": ["NET_ADMIN"]}})
    for command in ("ip link add b0 type bridge", "ip route add 10.1.0.0/16 dev eth0", "ifconfig eth0 down"):
        assert "Operation not permitted" in sh(cluster, command)
    start(cluster, "root", {"capabilities": {"add": ["NET_ADMIN"]}})
    assert sh(cluster, "ip link set eth0 down", "root") == "cluster-viz: ip link set is not simulated\nexit 125"
    assert "permission denied (are you root?)" in sh(cluster, "ping -c1 127.0.0.1")


def test_a_safe_sysctl_applies_to_its_pod(cluster):
    start(cluster, "client", {"runAsUser": 1}, spec=with_sysctl(PORT_START, "500"))
    assert sh(cluster, f"sysctl -n {PORT_START} net.ipv4.tcp_syncookies") == "500\n1"
    assert "bind: Permission denied" in sh(cluster, "nc -w1 -lp 499")
    assert "timeout" in sh(cluster, "nc -w1 -lp 500")
    assert "cluster-viz: " in sh(cluster, "sysctl kernel.sched_rr_timeslice_ms")
    start(cluster, "invalid", spec=with_sysctl(PORT_START, "low"))
    assert "ip_unprivileged_port_start: invalid argument" in messages(cluster, "invalid")[-1]


def test_the_kubelet_can_allow_unsafe_sysctls_and_confine_by_default(cluster):
    start(cluster, "early", spec=with_sysctl(BACKLOG, "9"))
    assert (status(cluster, "early")["phase"], status(cluster, "early")["reason"]) == ("Failed", "SysctlForbidden")
    settings = "allowedUnsafeSysctls: [net.core.*]\nseccompDefault: true\n"
    install(cluster, paths.KUBELET_CONFIG, files.KUBELET_CONFIG + settings, "systemctl restart kubelet")
    start(cluster, "client", spec=with_sysctl(BACKLOG, "9"))
    assert sh(cluster, f"sysctl -n {BACKLOG}; grep Seccomp: /proc/1/status") == "9\nSeccomp:\t2"
    assert "changes only what /proc/sys shows" in str(messages(cluster, "client"))
    assert "not known to be namespaced" in start_kubelet("--allowed-unsafe-sysctls=vm.*")


def test_a_privileged_container_sets_parameters_of_its_pod_and_its_node(cluster):
    script = f"sysctl -w vm.max_map_count=7 && echo 8 > /proc/sys/{BACKLOG.replace('.', '/')}"
    tuner = {
        "name": "tune",
        "image": "busybox",
        "command": ["sh", "-c", script],
        "securityContext": {"privileged": True},
    }
    start(cluster, "client", inits=[tuner])
    assert sh(cluster, f"sysctl -n vm.max_map_count {BACKLOG}") == "7\n8"
    assert "Read-only file system" in sh(cluster, f"sysctl -w {BACKLOG}=1")
    assert on_node(cluster, NODE, f"sysctl -n vm.max_map_count {BACKLOG}") == ("7\n4096\n", 0)
    install(cluster, "/etc/sysctl.d/a.conf", "# a=b\nvm.swappiness = 5\n", "sysctl --system >/dev/null 2>&1")
    assert sh(cluster, "sysctl -n vm.swappiness") == "5"
    imported = forks.unpack(io.BytesIO(forks.pack(cluster.cluster)), "copy")
    assert Container.objects.filter(cluster=imported, data__config__security__is_privileged=True).count() == 1


def test_a_seccomp_profile_is_read_from_the_node_and_enforced(cluster):
    path = "/var/lib/kubelet/seccomp/p/a.json"
    install(cluster, path, "{")
    start(cluster, "client", {"seccompProfile": localhost("p/a.json")})
    assert "decoding seccomp profile failed" in container(cluster, "client")["state"]["waiting"]["message"]
    rules = [
        {"names": ["mkdir", "socket"], "action": "SCMP_ACT_ERRNO"},
        {"names": ["chmod"], "action": "SCMP_ACT_KILL"},
    ]
    install(cluster, path, json.dumps({"defaultAction": "SCMP_ACT_LOG", "syscalls": rules}))
    install(cluster, path, '{"defaultAction": "SCMP_ACT_ERRNO"}')
    for command in ("mkdir /a", "wget 127.0.0.1", "nc -lp 80"):
        assert "Operation not permitted" in sh(cluster, command)
    assert sh(cluster, "touch /a && chmod 600 /a").endswith("exit 159")
    start(cluster, "blocked", {"seccompProfile": localhost("p/a.json")}, spec={"restartPolicy": "Never"})
    assert container(cluster, "blocked")["state"]["terminated"]["reason"] == "StartError"


def test_an_apparmor_profile_has_to_be_loaded_and_is_enforced(cluster):
    pod = make_pod("client", image="busybox", command=["sleep", "999"])
    key = f"container.apparmor.security.beta.kubernetes.io/{pod['spec']['containers'][0]['name']}"
    pod["metadata"]["annotations"] = {key: "localhost/strict"}
    cluster.create("pods", pod)
    install(cluster, "/etc/apparmor.d/file", DENY)
    assert container(cluster, "client")["state"]["waiting"]["message"].endswith("apparmor profile not found strict")
    assert "   strict\n" in on_node(cluster, NODE, "apparmor_parser -q < /etc/apparmor.d/file; aa-status")[0]
    cluster.run(15)
    assert sh(cluster, "touch /a; cat /proc/1/attr/current") == "strict (enforce)"
    for command in ("touch /tmp/a", "mv /a /tmp/a", "cat /etc/passwd"):
        assert "Permission denied" in sh(cluster, command)


def test_a_runtime_handler_has_to_be_configured(cluster):
    cluster.create("runtimeclasses.node.k8s.io", {"metadata": {"name": "gvisor"}, "handler": "runsc"})
    start(cluster, "web", spec={"runtimeClassName": "gvisor"})
    assert container(cluster)["state"]["waiting"]["reason"] == "ContainerCreating"
    assert messages(cluster)[-1].endswith('no runtime for "runsc" is configured')
    cluster.cluster.reread()
    assert 'no runtime for "runsc"' in asked(moment_of(cluster), "pod/default/web")[0]
    table = (
        '[plugins."io.containerd.cri.v1.runtime".containerd.runtimes.runsc]\nruntime_type = "io.containerd.runsc.v1"'
    )
    install(cluster, CONTAINERD_CONFIG, containerd.CONFIG + table, "systemctl restart containerd")
    cluster.run(15)
    assert ready(cluster)
    assert "io.containerd.runsc.v1 is not simulated" in str(messages(cluster))
