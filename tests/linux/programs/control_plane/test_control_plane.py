"""The programs in the static Pods of the control plane, broken and repaired through the terminal."""

import shlex

import pytest

from core.kubernetes.apiserver.http.directory import Directory
from core.lib.kube.errors import Unavailable
from tests.support.linux.programs.control_plane.static_pods import MANIFESTS, NODE, log_on_node, renew, run
from tests.support.linux.programs.node.shell import on_node
from tests.support.world import World

pytestmark = pytest.mark.django_db


@pytest.fixture
def world() -> World:
    return World(layout="kubeadm", members=1, workers=1)


def edit(world: World, name: str, script: str, seconds: float) -> None:
    assert on_node(world, NODE, f"sed -i {shlex.quote(script)} {MANIFESTS}/{name}.yaml") == ("", 0)
    world.run(seconds)


def restart(world: World, name: str) -> None:
    assert on_node(world, NODE, f"crictl stop $(crictl ps -q --name {name})").status == 0


def test_a_broken_scheduler_manifest_is_found_and_repaired_through_the_terminal_alone(world):
    manifest, pod = f"{MANIFESTS}/kube-scheduler.yaml", f"-n kube-system kube-scheduler-{NODE}"
    run(world, f"ssh {NODE} sed -i s/--leader-elect/--leader-elekt/ {manifest}; sleep 30")
    assert "Pending" in run(world, "kubectl run web --image=nginx; sleep 20; kubectl get pod web")
    assert "CrashLoopBackOff" in run(world, f"kubectl get pod {pod}")
    assert "Error: unknown flag: --leader-elekt" in run(world, f"kubectl logs {pod}")

    run(world, f"ssh {NODE} sed -i s/--leader-elekt/--leader-elect/ {manifest}")
    assert "condition met" in run(world, "kubectl wait pod/web --for=condition=Ready --timeout=60s")
    log = run(world, f"kubectl logs {pod}")
    assert log.index("successfully acquired lease") < log.index('bound pod to node" pod="default/web" node="worker-1"')


@pytest.mark.parametrize(
    ("name", "script", "line"),
    [
        ("kube-apiserver", "s/127.0.0.1:2379/127.0.0.1:2397/", "127.0.0.1:2397: connect: connection refused"),
        ("kube-apiserver", "s,etcd/ca.crt,ca.crt,", "x509: certificate signed by unknown authority"),
        ("kube-apiserver", "s/apiserver-etcd-client/apiserver-kubelet-client/", "remote error: tls: bad certificate"),
        ("kube-apiserver", "s/apiserver.crt/api.crt/", "open /etc/kubernetes/pki/api.crt: no such file or directory"),
        ("kube-apiserver", "s/NodeRestriction/Foo/", r"enable-admission-plugins plugin \"Foo\" is unknown"),
        ("etcd", "s/server.key/peer.key/", "tls: private key does not match public key"),
    ],
)
def test_a_bad_configuration_takes_the_api_down_and_shows_in_the_log(world, name, script, line):
    edit(world, name, script, 5)
    assert line in log_on_node(world, name)
    if name == "etcd":
        assert "request timed out" in run(world, "kubectl get nodes")
        restart(world, "kube-apiserver")
        world.run(1)
    assert run(world, "kubectl get nodes").startswith("The connection to the server 172.19.0.10:6443 was refused")


def test_flags_act_or_say_that_they_do_not(world):
    edit(world, "kube-apiserver", "s/NodeRestriction/AlwaysPullImages,PodNodeSelector/; s/Node,RBAC/AlwaysAllow/", 2)
    edit(world, "kube-controller-manager", "s/tokencleaner/-deployment/", 30)
    run(
        world,
        "kubectl create deployment web --image=nginx; kubectl create job once --image=busybox:1.36 -- true; sleep 2",
    )
    assert not world.all("replicasets.apps", "default")
    (pod,) = world.all("pods", "default")
    assert pod["spec"]["containers"][0]["imagePullPolicy"] == "Always"
    log = log_on_node(world, "kube-apiserver")
    assert "no effect in the simulator: --authorization-mode\n" in log
    assert "--authorization-mode" in run(
        world, f"kubectl describe pod -n kube-system kube-apiserver-{NODE} | grep NotSimulated"
    )
    assert "cluster-viz" not in log_on_node(world, "etcd")
    assert "admission plugins have no effect in the simulator: PodNodeSelector" in log


def test_a_serving_certificate_that_expires_stops_clients_until_it_is_renewed(world):
    renew(world, "apiserver", for_a_minute=True)
    assert "Ready" in run(world, "sleep 50; kubectl get nodes")
    expired = "tls: failed to verify certificate: x509: certificate has expired or is not yet valid: current time 2026-"
    assert run(world, "sleep 15; kubectl get nodes").startswith(f"Unable to connect to the server: {expired}")
    with pytest.raises(Unavailable, match=expired):
        Directory(lambda name: world.host.server).find(world.cluster.name)
    renew(world, "apiserver")
    assert "1/1     Running   0" in run(world, f"sleep 2; kubectl get pod -n kube-system kube-apiserver-{NODE}")


def test_an_expired_kubeconfig_needs_a_restart_after_its_renewal(world):
    renew(world, "scheduler.conf", for_a_minute=True)
    restart(world, "kube-scheduler")
    world.run(95)
    renew(world, "scheduler.conf")
    assert "Pending" in run(world, "kubectl run web --image=nginx; sleep 20; kubectl get pod web")
    assert log_on_node(world, "kube-scheduler").endswith("resource lock kube-system/kube-scheduler: Unauthorized\n")
    restart(world, "kube-scheduler")
    assert "condition met" in run(world, "kubectl wait pod/web --for=condition=Ready --timeout=60s")


def test_an_expired_peer_certificate_takes_a_member_and_its_api_server_out_after_a_restart():
    world = World(layout="kubeadm", workers=1)
    unready = "kubectl get pods -n kube-system --no-headers | grep 0/1 | cut -d' ' -f1"
    renew(world, "etcd-peer", for_a_minute=True)
    assert run(world, f"sleep 70; {unready}") == ""
    restart(world, "etcd")
    assert run(world, f"sleep 20; {unready}").split() == [f"etcd-{NODE}", f"kube-apiserver-{NODE}"]
    assert world.cluster.members.get(name="etcd-0").state == "stopped"
    renew(world, "etcd-peer")
    assert run(world, f"sleep 20; {unready}") == ""


def test_logs_follow_the_journal_and_keep_the_previous_containers_last_words(world):
    logs = f"kubectl logs -n kube-system kube-scheduler-{NODE}"
    creating = "for name in a b; do sleep 2; kubectl run $name --image=nginx >/dev/null; done"
    followed = run(world, f"({creating}) & timeout 8 {logs} -f --tail=0").splitlines()
    assert [line.split()[-2] for line in followed] == ['pod="default/a"', 'pod="default/b"']
    assert 'object="kube-system/coredns" kind="Deployment"' in log_on_node(world, "kube-controller-manager")
    assert "became leader at term" in log_on_node(world, "etcd")

    run(world, f"ssh {NODE} 'mv {MANIFESTS}/etcd.yaml /root; sleep 30; mv /root/etcd.yaml {MANIFESTS}'; sleep 30")
    assert run(world, f"{logs} --previous --tail=1").endswith('"Leaderelection lost"\n')
    assert "default/a" not in run(world, logs)


def test_the_image_in_an_ordinary_pod_does_not_become_a_component(world):
    run(world, f"ssh {NODE} rm {MANIFESTS}/kube-scheduler.yaml")
    overrides = shlex.quote(f'{{"spec":{{"nodeName":"{NODE}"}}}}')
    image = "registry.k8s.io/kube-scheduler:v1.37.0"
    run(world, f"kubectl run own --image={image} --overrides={overrides} --command -- kube-scheduler; sleep 5")
    assert "this kube-scheduler does nothing" in run(world, "kubectl logs own")
    assert "Pending" in run(world, "kubectl run web --image=nginx; sleep 20; kubectl get pod web")


def test_an_idle_control_plane_has_no_process_due_and_its_probes_are_lazy(world):
    world.run(90)
    processes = [each for task in world.host.tasks.kernel.tasks.values() for each in task.state.processes]
    assert sum(each.lazy for each in processes) >= 10
    assert not [
        each.program for each in processes if not each.lazy and each.wake and each.wake / 1e6 < world.now + 86400
    ]
