"""A packet walks the rules that kernels really have, in a cluster at work."""

import pytest

from core.analysis.readmodel import packets
from core.analysis.readmodel.cluster_view import NothingThere
from core.analysis.readmodel.packet_ends import End, can_send
from core.analysis.readmodel.packets import Sent
from core.linux.network.topology import Walk, WalkResult
from core.simulator.faults import act
from core.web.dashboard.inspect.component.panel import component
from core.web.dashboard.inspect.packet import words
from core.web.dashboard.inspect.packet.panel import packet
from core.web.dashboard.inspect.panel import Panel
from tests.support.builders import make_pod, make_service
from tests.support.web.dashboard.demo import moment_of, working_world
from tests.support.web.dashboard.scene import scene
from tests.support.world import World

UP = make_pod("a").on("worker-1").ip("10.244.1.2").phase("Running").port(8080).obj()
UP["status"]["containerStatuses"] = [{"name": "c", "state": {"running": {}}}]
WEB = make_service("web").port(80).at("10.96.0.9").obj()


def test_answer_is_told_with_who_gave_it_and_silence_without() -> None:
    ends = End("pod/default/a", "worker-1", "10.244.1.2", 80, UP), End("service/default/web", "", "10.96.0.9", 80, WEB)
    text, is_wrong = words.why(Sent(1, *ends, 80, Walk(WalkResult.ANSWERED, receiver="default/b")))
    assert (
        text
        == f"What happened? default/a on worker-1 connected to {ends[1].address}:{ends[1].port}, and default/b responded."
    )
    assert not is_wrong
    lost = words.why(Sent(1, *ends, 80, Walk(WalkResult.TIMEOUT, receiver="default/b")))
    assert lost.text.endswith("tried to connect to 10.96.0.9:80: timed out.")
    assert lost.is_wrong


def test_pod_sends_while_it_and_its_machine_run() -> None:
    assert can_send(scene(), UP)
    assert not can_send(scene(states={"node/worker-1": "stopped"}), UP)
    assert not can_send(scene(), UP | {"status": UP["status"] | {"podIP": ""}})
    assert not can_send(scene(), UP | {"spec": {}})
    waiting = [{"name": "c", "state": {"waiting": {"reason": "CrashLoopBackOff"}}}]
    assert not can_send(scene(), UP | {"status": UP["status"] | {"containerStatuses": waiting}})


@pytest.mark.parametrize(
    ("home", "tried"),
    [
        ("shop", ["web.shop.shop.svc.cluster.local: no such name"]),
        ("a", ["web.shop.a.svc.cluster.local: no such name"]),
    ],
)
def test_name_becomes_an_address_before_anything_is_sent(home: str, tried: list[str]) -> None:
    sender = make_pod("a", home).on("worker-1").obj()
    found = packets.lookup(sender, make_service("web", "shop").port(80).at("10.96.0.9").obj())
    assert found is not None
    assert (found.packet, [*found.rules]) == ("web.shop.svc.cluster.local", tried)
    assert found.pod == f"{home}/a"
    assert found.text.startswith(
        "DNS resolves web.shop to 10.96.0.9. Simulated: CoreDNS does not run here, so the answer is computed "
        "from the Service objects."
    )


def to_web(world: World, number: int = 1, sender: str = "") -> Panel:
    return packet(moment_of(world), f"{sender},service/default/web,,{number}")


def do(world: World, *what: str) -> None:
    act(world.cluster, *what, now=lambda cluster: world.now)
    world.run(2)


def pods_on(world: World) -> dict[str, str]:
    """One pod of each node, as an end of a packet."""
    return {pod["spec"]["nodeName"]: f"pod/default/{pod['metadata']['name']}" for pod in world.all("pods", "default")}


@pytest.mark.django_db(transaction=True)
class TestInACluster:
    def test_each_connection_is_drawn_anew_and_always_the_same(self) -> None:
        world = working_world("lab")
        first = [to_web(world, number) for number in range(8)]
        assert all(panel.facts.walk.verdict == WalkResult.ANSWERED for panel in first)
        assert len({panel.facts.walk.receiver for panel in first}) > 1
        assert [to_web(world, number).why for number in range(8)] == [panel.why for panel in first]
        assert first[0].rows["choice"].next == 1

    def test_what_does_the_same_is_told(self) -> None:
        world = working_world("lab")
        sender = pods_on(world)["worker-1"]
        asked = to_web(world, sender=sender).commands[0]
        assert asked == f"kubectl exec -n default {sender.rpartition('/')[2]} -- curl -s http://web.default:80"
        assert to_web(world, sender="node/worker-1").commands[0].startswith("curl -s http://10.")

    def test_none_is_sent_from_a_machine_that_is_off(self) -> None:
        world = working_world("lab")
        do(world, "kill", "node/worker-1")
        senders = {to_web(world, number).facts.sender.node for number in range(8)}
        assert "worker-1" not in senders
        with pytest.raises(NothingThere, match="is not running, so it cannot send a packet"):
            to_web(world, sender="node/worker-1")

    def test_both_ends_and_the_port_are_free_to_choose(self) -> None:
        world = working_world("lab")
        moment, pods = moment_of(world), pods_on(world)
        one, two = pods["worker-1"], pods["worker-2"]

        def sent(subject: str) -> tuple[str, str]:
            walk = packet(moment, subject).facts.walk
            return walk.verdict, walk.receiver

        assert sent(f"{one},{two},,1") == (WalkResult.ANSWERED, two.removeprefix("pod/"))
        assert sent(f"{one},{two},81,1") == (WalkResult.REFUSED, two.removeprefix("pod/"))
        assert sent("node/worker-1,node/worker-2,,1") == (WalkResult.ANSWERED, "worker-2")
        assert sent("node/worker-1,node/worker-2,22,1") == (WalkResult.REFUSED, "worker-2")
        assert sent(f"{one},localhost,80,1") == (WalkResult.ANSWERED, one.removeprefix("pod/"))
        assert sent(f"{one},localhost,5432,1") == (WalkResult.REFUSED, one.removeprefix("pod/"))

    def test_the_wire_it_takes_can_be_cut_from_where_it_is_seen(self) -> None:
        world = working_world("lab")
        pods = pods_on(world)
        subject = f"{pods['worker-1']},{pods['worker-2']},,1"
        (cut,) = packet(moment_of(world), subject).acts
        assert cut.text == "Partition worker-1 – worker-2"
        do(world, cut.verb, cut.target, cut.peer)
        panel = packet(moment_of(world), subject)
        assert panel.facts.walk.verdict == WalkResult.TIMEOUT
        (join,) = panel.acts
        do(world, join.verb, join.target, join.peer)
        assert packet(moment_of(world), subject).facts.walk.verdict == WalkResult.ANSWERED

    def test_a_paused_daemon_keeps_its_client_waiting(self) -> None:
        world = working_world("lab")
        do(world, "pause", "kubelet/worker-2")
        found = packet(moment_of(world), "node/worker-1,node/worker-2,,1").facts
        assert found.walk.verdict == WalkResult.TIMEOUT

    def test_rules_outlive_kube_proxy_but_not_a_reboot(self) -> None:
        world = working_world("lab")

        def has_rules() -> tuple[bool, bool]:
            """By a packet, and by the panel."""
            walk = to_web(world, sender="node/worker-1").facts.walk
            return walk.verdict == WalkResult.ANSWERED, bool(
                component(moment_of(world), "kube-proxy/worker-1").facts.rules
            )

        do(world, "kill", "kube-proxy/worker-1")
        assert has_rules() == (True, True)
        do(world, "kill", "node/worker-1")
        do(world, "restart", "node/worker-1")
        world.run(60)
        assert has_rules() == (False, False)
        assert to_web(world, sender="node/worker-1").notes == (words.STALE.format(node="worker-1"),)
        do(world, "restart", "kube-proxy/worker-1")
        assert has_rules() == (True, True)

    def test_in_userspace_mode_a_service_dies_with_the_process(self) -> None:
        """The same Service from two nodes: one kube-proxy relays, the other only wrote rules. Then both are killed."""
        world = working_world("lab")
        old, new = pods_on(world)["worker-1"], pods_on(world)["worker-2"]
        do(world, "switch", "kube-proxy/worker-1", "userspace")
        panel = to_web(world, sender=old)
        assert panel.facts.walk.seen.source.startswith(("172.", "10.244.1.1")), "the pod sees the node"
        assert "Historical" in panel.notes[0]
        turns = [to_web(world, number, old).facts.walk.receiver for number in range(8)]
        assert turns[:4] == turns[4:]
        assert len(set(turns[:4])) == 4, "in turn"
        assert component(moment_of(world), "kube-proxy/worker-1").facts.portals

        for node in ("worker-1", "worker-2"):
            do(world, "kill", f"kube-proxy/{node}")
        dead, alive = to_web(world, sender=old), to_web(world, sender=new)
        assert dead.facts.walk.verdict == WalkResult.REFUSED
        assert dead.notes[1] == words.GONE
        killed = component(moment_of(world), "kube-proxy/worker-1")
        assert "The iptables rules still redirect to it, so no Service is reachable from this node" in killed.why.text
        assert alive.facts.walk.verdict == WalkResult.ANSWERED
        assert alive.notes == (words.STAYS.format(node="worker-2"),)


def test_there_must_be_an_address_and_somebody_to_send() -> None:
    with pytest.raises(NothingThere, match="no running Pod to send a packet from"):
        packet(scene(WEB), ",service/default/web,,1")
    bare, new = make_service("web").port(80).headless().obj(), make_pod("new").on("worker-1").obj()
    for subject, why in {
        ",service/default/web,,1": "has no cluster IP",
        ",pod/default/a,x,1": "'x' is not a valid port",
        ",pod/default/new,,1": "Pod default/new has no IP address yet",
        ",nonsense,,1": "cannot send a packet to 'nonsense': choose a Service",
        "service/default/web,pod/default/a,,1": "has no cluster IP",
        "pod/default/b,pod/default/a,,1": "was not found; if it was deleted",
    }.items():
        with pytest.raises(NothingThere, match=why):
            packet(scene(bare, UP, new), subject)
