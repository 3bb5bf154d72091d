"""What the tools of a node print, and what they change."""

import re

import pytest

from core.linux.programs.node import crictl_output
from core.models import Component, State
from tests.support.linux.programs.node.shell import on_node, on_workstation
from tests.support.simulator.engine.streams.inline import pod
from tests.support.world import World, played_once

WEB = "$(crictl ps -q --name '^web$')"
TRANSCRIPT = [
    (
        "crictl ps",
        r"CONTAINER +IMAGE .*\n\w{13} +\w{13} +\d+ seconds ago +Running +web +0 +\w{13} +web +default\n",
        0,
    ),
    ("crictl pods --namespace default --name web", r"POD ID .*\n\w{13} .* Ready +web +default +0 +\(default\)\n", 0),
    ("crictl pods --name nothing -q", "", 0),
    ("crictl images nginx", r"IMAGE +TAG +IMAGE ID +SIZE\ndocker.io/library/nginx +1.27 +\w{13} +[\d.]+MB\n", 0),
    (f"crictl logs {WEB} | grep -c 'start worker processes'; crictl logs --tail 2 {WEB} | wc -l", r"1\n2\n", 0),
    (f"crictl inspect {WEB} | jq -r .status.state", r"CONTAINER_RUNNING\n", 0),
    ("crictl inspectp -o yaml $(crictl pods -q) | grep ip:", r" +ip: 10\.244\.[\d.]+\n", 0),
    (f"echo in | crictl exec -i {WEB} sh -c 'hostname; cat; exit 4'", r"web\nin\nFATA.* exit code 4\n", 1),
    (f"crictl rm {WEB}", r"ERRO.* is running, please stop it first\nFATA.*\n", 1),
    ("crictl logs ffff", r'FATA.*NotFound.*container "ffff": not found\n', 1),
    ("crictl pull busybox:1.36 && crictl rmi --prune", r"Image is up to date .*\nDeleted: \S+busybox:1.36\n", 0),
    ("tail -1 /var/log/containers/web_default_web-*.log", r"20\S+Z stdout F .* start worker processes\n", 0),
    ("getent hosts worker-1; nslookup nowhere > /dev/null", r"172.18.0.2 +worker-1\n", 1),
    ("hostname -i; hostname -I", r"172.18.0.2\n172.18.0.2 \n", 0),
    ("crictl checkpoint x", r"cluster-viz: crictl checkpoint is not simulated\n", 125),
    ("systemctl status kubelet | grep Active:", r" +Active: active \(running\).*\n", 0),
    ("systemctl is-enabled kubelet.service", r"enabled\n", 0),
    ("systemctl status docker", r"Unit docker.service could not be found.\ncluster-viz: .*\n", 4),
    ("systemctl | grep -c running", r"2\n", 0),
    ("journalctl -u nothing", r"-- No entries --\n", 0),
    ("journalctl --since yesterdy", r"journalctl: Failed to parse timestamp: yesterdy\n", 1),
    ("iptables-save -t nat | grep -c -- '-j DNAT --to-destination 10.244'", r"1\n", 0),
    ("iptables -t nat -L KUBE-SERVICES -n | grep default/web", r"KUBE-SVC-\w+ tcp  --  0.0.0.0/0 .* tcp dpt:80\n", 0),
    ("iptables -F", r"cluster-viz: the option -F of iptables is not simulated\n", 125),
    ("ps aux | grep -c '[/]usr/bin/kubelet .*--config\\|[n]ginx: master'", r"2\n", 0),
    ("ss -tlnp | grep 10250", r'LISTEN .*0.0.0.0:10250 .*"kubelet".*\n', 0),
    ("curl -s localhost:10248/healthz", "ok", 0),
    ("curl -s $(crictl inspectp $(crictl pods -q) | jq -r .status.network.ip) | grep -c 'Welcome to'", r"2\n", 0),
    ("df -h / | tail -1", r"/dev/vda1 +100G +4.\dG .* /\n", 0),
    ("cd /tmp; A=1 sudo B=2 sh -c 'echo $A$B'; sudo -i pwd; sudo -u nobody id -un", r"2\n/root\nnobody\n", 0),
    (
        "kubectl get pods",
        r"The .* localhost:8080 was refused.*\ncluster-viz: /root/.kube/config.*\n",
        1,
    ),
    ("sed s/forwarded/file-server/ /usr/bin/vi > x; chmod +x x; echo '[1,\"list\",5]' | ./x > /dev/null", "", 1),
    ("vi notes", r"error: a script cannot use an editor; use sed -i\n", 1),
]


@played_once
def with_web():
    world = World(workers=1)
    on_workstation(world, "kubectl run web --image=nginx:1.27 --port=80 --expose")
    world.run(10)
    return world


def restarts(world):
    return world.get("pods", "default", "web")["status"]["containerStatuses"][0]["restartCount"]


@pytest.mark.django_db(transaction=True)
def test_transcript():
    world = with_web()
    results = [(line, on_node(world, "worker-1", line), pattern, status) for line, pattern, status in TRANSCRIPT]
    wrong = [
        (line, got) for line, got, want, status in results if not re.fullmatch(want, got.output) or got.status != status
    ]
    assert not wrong, "\n".join(map(str, wrong))


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize(
    "line",
    [
        f"crictl stop {WEB}",
        f"crictl rm -f {WEB}",
        "crictl stopp $(crictl pods -q)",
        "crictl rmp -f $(crictl pods -q)",
        "pkill -9 -f '^nginx: master'",
    ],
)
def test_the_kubelet_replaces_a_container_that_you_end(line):
    world = with_web()
    before = on_node(world, "worker-1", f"echo {WEB}").output
    assert on_node(world, "worker-1", line).status == 0
    world.run(30)
    after = on_node(world, "worker-1", f"echo {WEB}").output
    assert (len(after), after == before, restarts(world)) == (len(before), False, 1)


@pytest.mark.django_db(transaction=True)
def test_systemctl_changes_the_state_that_the_buttons_show():
    world = with_web()
    assert on_node(world, "worker-1", "systemctl stop containerd; crictl ps").output.endswith('or directory"\n')
    world.run()
    assert Component.objects.get(cluster=world.cluster, target="runtime/worker-1").state == State.STOPPED
    on_node(world, "worker-1", "service containerd start")
    world.run()
    assert Component.objects.get(cluster=world.cluster, target="runtime/worker-1").state == State.RUNNING


@pytest.mark.django_db(transaction=True)
def test_journalctl_follows_without_repeating_a_line():
    line = (
        "journalctl -fu kubelet -n 0 > log & sleep 2; systemctl restart kubelet; sleep 5; kill $!; grep -c Stopped log"
    )
    assert on_node(with_web(), "worker-1", line) == ("1\n", 0)


@pytest.mark.django_db(transaction=True)
def test_kubectl_on_a_node_is_the_user_of_its_kubeconfig():
    world = World(members=1, workers=1, layout="kubeadm")
    for line, wanted in (
        ("kubectl auth whoami", "kubernetes-admin"),
        ("echo '{apiVersion: v1, kind: ConfigMap, metadata: {name: a}}' | kubectl apply -f -", "configmap/a created"),
        ("kubectl config view", "client-key-data: DATA+OMITTED"),
        ("kubectl --kubeconfig /etc/kubernetes/scheduler.conf get secrets", 'User "system:kube-scheduler" cannot list'),
        ("sed s/6443/6444/ .kube/config > c; KUBECONFIG=c kubectl get ns", "server 172.19.0.10:6444 was refused"),
        ("sed /client-/d .kube/config > c; KUBECONFIG=c kubectl get ns", "system:anonymous"),
    ):
        assert wanted in on_node(world, "control-plane-1", line).output, line


@pytest.mark.parametrize(
    ("seconds", "text"),
    [
        (0.5, "Less than a second"),
        (59, "59 seconds"),
        (119, "About a minute"),
        (5000, "About an hour"),
        (200_000, "2 days"),
    ],
)
def test_crictl_words_an_age_as_docker_does(seconds, text):
    assert crictl_output.ago(seconds) == f"{text} ago"


@pytest.mark.django_db(transaction=True)
def test_a_host_path_volume_has_the_logs_of_its_node():
    world = with_web()
    paths = {"log": ("/var/log", "/var/log"), "pods": ("/var/log/pods", "/pods"), "root": ("/", "/host")}
    volumes = [{"name": name, "hostPath": {"path": source}} for name, (source, _) in paths.items()]
    mounts = [{"name": name, "mountPath": target} for name, (_, target) in paths.items()]
    world.create("pods", pod("agent", "busybox:1.36", "sleep", "999", spec={"volumes": volumes}, volumeMounts=mounts))
    world.run(5)
    log = on_node(world, "worker-1", "cat /var/log/containers/web_*").output
    assert "start worker processes" in log
    for path in ("/var/log/containers/web_*", "/pods/*/web/0.log", "/host/var/log/pods/*/web/0.log"):
        assert on_workstation(world, f"kubectl exec agent -- sh -c 'cat {path}'") == (log, 0)
