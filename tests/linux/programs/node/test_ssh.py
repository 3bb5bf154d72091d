"""ssh gives root a shell over the node's files, whatever else is down, and a Pod gains nothing from the node's tools."""

from functools import partial

import pytest

from core.kubernetes.runtime.records import NodeProcesses
from core.lib.kube.streams import Login
from core.linux.kernel.errors import HostCallError
from core.simulator.engine.history.clusterfile.consistency import _can_run
from core.simulator.engine.lifecycle import checkpoint
from core.simulator.engine.nodes.disks import load_disk
from core.simulator.faults import act
from tests.support.builders import make_pod
from tests.support.linux.programs.node.shell import on_node, on_workstation
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def fault(world, verb, target, peer=""):
    act(world.cluster, verb, target, peer, now=world.clock.now)
    world.run()


def pod_with_host(world, name, *, read_only=False, user=0):
    pod = make_pod(name).obj()
    pod["spec"]["volumes"] = [{"name": "host", "hostPath": {"path": "/"}}]
    mount = {"name": "host", "mountPath": "/host", "readOnly": read_only}
    container = {"name": "c", "image": "busybox", "command": ["sleep", "1d"], "volumeMounts": [mount]}
    pod["spec"]["containers"] = [container | {"securityContext": {"runAsUser": user}}]
    world.create("pods", pod)
    world.run(5)


def test_a_command_gets_input_and_returns_its_output_and_status():
    world = World(workers=1)
    result = on_node(world, "worker-1", "hostname; id -un; pwd; tr a-z A-Z; exit 3", "up\n")
    assert result == ("worker-1\nroot\n/root\nUP\n", 3)


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("ssh worker-9 true", "ssh: Could not resolve hostname worker-9"),
        ("ssh nobody@worker-1 true", "nobody@worker-1: Permission denied (publickey)."),
        ("ssh -p 2222 worker-1 true", "port 2222: Connection refused"),
        ("ssh -L 80:localhost:80 worker-1", "the option -L is not simulated"),
        ("ssh -o ProxyCommand=cat worker-1", "the option -o ProxyCommand=cat is not simulated"),
        ("ssh", "usage: ssh"),
    ],
)
def test_ssh_refuses(line, message):
    output, status = on_workstation(World(workers=1), line)
    assert (message in output, status) == (True, 255), output


def test_the_shell_needs_only_the_machine():
    world = World(workers=1)
    for target in ("apiserver", "kubelet/worker-1", "runtime/worker-1"):
        fault(world, "kill", target)
    assert on_node(world, "worker-1", "systemctl is-active kubelet containerd") == ("inactive\ninactive\n", 3)
    fault(world, "kill", "node/worker-1")
    assert on_node(world, "worker-1", "true") == ("ssh: connect to host worker-1 port 22: No route to host\n", 255)


def test_a_session_outlasts_the_api_server_and_ends_with_the_machine():
    world = World(workers=1)
    stream = world.host.streams.open(Login("worker-1", "sleep 1d"))
    fault(world, "kill", "apiserver")
    assert stream.end is None
    fault(world, "kill", "node/worker-1")
    assert stream.end.error


def test_a_reboot_ends_the_processes_and_keeps_the_files():
    world = World(workers=1)
    on_node(world, "worker-1", "echo kept > note; nohup sleep 1d > /dev/null 2>&1 &")
    assert on_node(world, "worker-1", "pgrep -c -x sleep") == ("1\n", 0)
    assert on_node(world, "worker-1", "reboot") == ("Connection to worker-1 closed by remote host.\n", 255)
    assert on_node(world, "worker-1", "cat note; pgrep -c -x sleep") == ("kept\n0\n", 1)


def test_a_copy_of_the_cluster_continues_the_processes():
    world = World(workers=1)
    on_node(world, "worker-1", "nohup sh -c 'sleep 30; echo late > note' > /dev/null 2>&1 &")
    world.run()
    assert _can_run(load_disk(world.cluster.pk, "worker-1").note(NodeProcesses))
    copy = World.as_it_was(checkpoint.take(world.cluster, now=world.now), "copy")
    copy.run(31)
    assert on_node(copy, "worker-1", "cat note") == ("late\n", 0)


def test_deleting_everything_leaves_a_shell():
    world = World(workers=1)
    output, _ = on_node(world, "worker-1", "cd /; rm -rf /etc /root /var /usr/bin/ls")
    assert "the files of a node's operating system cannot be deleted" in output
    world.run(60)
    assert on_node(world, "worker-1", "ls /usr/bin/ls; ls /etc/kubernetes 2> /dev/null") == ("/usr/bin/ls\n", 2)


@pytest.mark.soak
@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("yes | head -c 5000000 > big", "No space left on device"),
        ("kill -9 1; sleep 1; echo alive", "alive"),
        ("while crictl ps; do :; done > all & sleep 20; kill $!; [ $(wc -l < all) -lt 250 ] && echo paced", "paced"),
    ],
)
def test_a_node_has_the_limits_of_a_container(line, message):
    assert message in on_node(World(workers=1), "worker-1", line).output


def test_the_shell_and_a_host_path_volume_share_the_files():
    world = World(workers=1)
    pod_with_host(world, "p")
    on_node(world, "worker-1", "echo one > /usr/local/bin/note; sed -i s/one/two/ /usr/local/bin/note")
    assert on_workstation(world, "kubectl exec p -- cat /host/usr/local/bin/note") == ("two\n", 0)
    on_workstation(world, "kubectl exec p -- sh -c 'chroot /host ls /usr/bin/crictl > /host/tmp/found'")
    assert on_node(world, "worker-1", "cat /tmp/found") == ("/usr/bin/crictl\n", 0)


def test_kubectl_debug_reaches_the_nodes_tools_through_chroot():
    world = World(workers=1)
    line = "kubectl debug node/worker-1 --image=busybox --profile=general --attach -- chroot /host crictl ps"
    output, status = on_workstation(world, line)
    assert output.startswith("Creating debugging pod node-debugger-worker-1-")
    assert (" Running " in output, " debugger " in output, status) == (True, True, 0), output


def test_only_root_with_the_nodes_writable_files_can_control_the_node():
    world = World(workers=1)
    pod_with_host(world, "plain")
    pod_with_host(world, "reader", read_only=True)
    pod_with_host(world, "user", user=1000)
    for command, message in (
        ("plain -- /host/usr/bin/true", "no such file"),
        ("reader -- chroot /host systemctl stop kubelet", "permission denied"),
        ("reader -- chroot /host touch /etc/x", "Read-only file system"),
        ("user -- chroot /host true", "Operation not permitted"),
    ):
        assert message in on_workstation(world, f"kubectl exec {command}").output, command
    assert "permission denied" in on_node(world, "worker-1", "sudo -u nobody crictl ps").output
    for task in (each for each in world.host.tasks.kernel.tasks.values() if each.pod.name):
        call = partial(world.host.tasks.kernel.host, task, task.processes[task.state.init])
        for name in ("machine/power", "cri/list", "systemd/control", "machine/processes", "machine/listeners"):
            with pytest.raises(HostCallError, match="on a node"):
                call(name, {})
        assert call("ssh/channel", {"fd": 10}) is False


def test_scp_copies_in_every_direction():
    world = World(workers=2)
    line = """
        mkdir -p d/e; head -c 200000 /dev/urandom > d/e/big; echo 'echo ran' > d/run; chmod +x d/run
        scp -r d worker-1:/tmp/ && scp -r worker-1:/tmp/d root@worker-2:copy && ssh worker-2 copy/run
        scp 'worker-2:copy/e/b*' . && cmp big d/e/big && ssh worker-1 scp /etc/hostname worker-2:/tmp/first
        ssh worker-2 cat /tmp/first; scp worker-1:/missing .
    """
    assert on_workstation(world, line) == ("ran\nworker-1\nscp: /missing: No such file or directory\n", 1)


def test_ssh_between_nodes_follows_their_link():
    world = World(workers=2)
    assert on_node(world, "worker-1", "echo in | ssh worker-2 'hostname; cat'") == ("worker-2\nin\n", 0)
    fault(world, "partition", "node/worker-1", "node/worker-2")
    assert on_node(world, "worker-1", "ssh worker-2 true").output.endswith("Connection timed out\n")
