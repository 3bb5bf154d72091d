"""An open node shows what its kubelet, its runtime and its kernel have. `scenes/test_node_part.py` opens it in a browser."""

import json
import re

import pytest

from core.analysis.gaps import GapKind, gaps_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES
from core.lib.kube.objects import Obj, key_of
from core.lib.kube.pods import node_of
from core.models import KernelTable, LabRun
from core.web.dashboard.inspect.panel_access import as_seen
from core.web.dashboard.parts.model import Card, Detail
from core.web.dashboard.parts.node_model import NO_SELECTION, Selection, ServiceRules
from core.web.dashboard.parts.rendering import detail_of, html_of
from tests.support.lib.kubeadm.procedures import run
from tests.support.web.dashboard.open_node import PART, on_node, pulling, web
from tests.support.web.dashboard.recorded_site import in_virtual_time, responses_of
from tests.support.web.dashboard.scenes import clusters
from tests.support.web.dashboard.scenes.clusters import after
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

EVERYTHING = Selection(is_everything=True)
SLEEPER = {"image": "busybox:1.37", "command": ["sleep", "1d"]}


def opened(world: World, selection: Selection = NO_SELECTION, part: str = PART) -> Detail:
    with in_virtual_time(world):
        return detail_of(ClusterView.of(world.cluster), part, selection)


def row(world: World, name: str) -> Card:
    return next(card for card in opened(world).groups[0].cards if card.title == name)


def steps(card: Card) -> dict[str, str]:
    return {step.name: step.state for step in card.on_node.steps}


def rules(world: World) -> ServiceRules:
    return opened(world).node.kernel.unfolded[0]


def page(world: World, path: str) -> str:
    return list(responses_of(world, path).values())[-1].decode()


def services_with_rule_gaps(world: World) -> set[str]:
    with in_virtual_time(world):
        gaps = gaps_of(ClusterView.of(world.cluster))
    return {f"service/{gap.key}" for gap in gaps if gap.kind is GapKind.RULES and gap.node == "worker-1"}


def web_pod(world: World, node: str) -> Obj:
    return next(pod for pod in world.all("pods") if node_of(pod) == node and key_of(pod).name.startswith("web"))


def shop(world: World) -> World:
    """Add a Pod with an init container, a sidecar, limits and volumes."""
    run(world, "", "kubectl create secret generic bank-login --from-literal=PW=planted")
    mounts = [{"name": "data", "mountPath": "/data"}, {"name": "bank-login", "mountPath": "/login"}]
    limits = {"limits": {"cpu": "500m", "memory": "128Mi"}}
    on_node(
        world,
        "shop",
        initContainers=[
            {"name": "setup", "image": "busybox:1.37", "command": ["sleep", "5"]},
            {"name": "logs", "restartPolicy": "Always", **SLEEPER},
        ],
        containers=[{"name": "nginx", "image": "nginx:1.27", "resources": limits, "volumeMounts": mounts}],
        volumes=[{"name": "data", "emptyDir": {}}, {"name": "bank-login", "secret": {"secretName": "bank-login"}}],
    )
    return world


def test_pod_leads_to_its_sandbox_containers_layers_volumes_and_limits() -> None:
    world = after(shop(web()), 3)
    assert list(steps(row(world, "shop")).values()) == ["done", "done", "current", "open", "open", "open"]
    assert steps(row(world, "shop"))["Run the init containers"] == "current"
    card = row(after(world, 10), "shop")
    sandbox = card.on_node.sandbox
    assert not card.on_node.steps
    assert sandbox.address == world.get("pods", "default", "shop")["status"]["podIP"]
    assert [(each.role, each.status) for each in sandbox.containers] == [
        ("init", "exited with code 0"),
        ("sidecar", "running"),
        ("", "running"),
    ]
    nginx = sandbox.containers[-1]
    assert [group.label for group in nginx.layers] == ["6 layers · 43 MB", "debian 12 · 28 MB"]
    assert [limit.consequence for limit in nginx.limits] == ["throttled at 500m", "killed at 128Mi"]
    assert nginx.volumes == [("emptyDir", "/data"), ("Secret", "/login")]


def test_pull_fills_only_the_missing_layers() -> None:
    world = pulling()
    card = row(world, "hello")
    own, base = card.on_node.sandbox.containers[0].layers
    assert steps(card)["Pull the image"] == "current"
    assert (base.label, base.is_pulling) == ("debian 12 · 28 MB · already here", False)
    assert 0 < own.layers[0].fraction < 1
    assert own.layers[0].start < world.now < own.layers[0].end == own.layers[1].start
    assert "Layer sizes and usage are simulated." in page(world, f"part?name={PART}")
    own, base = row(after(world, 5), "hello").on_node.sandbox.containers[0].layers
    assert (own.is_pulling, base.label) == (False, "debian 12 · 28 MB · shared")


def test_image_that_cannot_be_pulled_stays_at_that_step() -> None:
    world = web()
    on_node(world, "typo", containers=[{"name": "a", "image": "ngnix"}, {"name": "b", "image": "Not Valid"}])
    card = row(after(world, 8), "typo")
    assert steps(card)["Pull the images"] == "current"
    assert [each.exists for each in card.on_node.sandbox.containers] == [False, False]


def test_node_agrees_with_crictl_and_iptables_save() -> None:
    world = after(shop(clusters.kubeadm()), 15)
    run(world, "", "kubectl create service clusterip empty --tcp=80")
    run(world, "worker-1", "systemctl stop kubelet")
    run(world, "", "kubectl delete pod shop --force")
    detail = opened(after(world, 2), EVERYTHING)
    sandboxes = {card.subject: card.on_node.sandbox for card in detail.groups[0].cards}

    listed = json.loads(run(world, "worker-1", "crictl pods --state ready -o json"))["items"]
    subjects = {each["id"]: "{namespace}/{name}".format(**each["metadata"]) for each in listed}
    assert {name for name, each in sandboxes.items() if each.exists} == {f"pod/{key}" for key in subjects.values()}
    running = json.loads(run(world, "worker-1", "crictl ps -o json"))["containers"]
    drawn = {each.subject for box in sandboxes.values() for each in box.containers if each.status == "running"}
    assert drawn == {f"container/{subjects[each['podSandboxId']]}/{each['metadata']['name']}" for each in running}
    assert "container/default/shop/nginx" in drawn
    images = [line.split()[:2] for line in run(world, "worker-1", "crictl images").splitlines()[1:]]
    names = {f"{name.rpartition('/')[2]}:{tag}" for name, tag in images if not name.endswith("/pause")}
    assert {image.name for image in detail.node.images} == names

    saved = run(world, "worker-1", "iptables-save")
    targets = re.findall(r'--comment "(\S+)" .*--to-destination (\S+)', saved)
    ports = detail.node.kernel.unfolded
    assert sorted((port.name, each.address) for port in ports for each in port.endpoints if each.share) == sorted(
        (name.removeprefix("default/"), address) for name, address in targets
    )
    first_chance = re.search(r"default/cart\S* -> .* --probability (0\.\d{3})", saved)[1]
    assert (first_chance, {each.share for port in ports if "cart" in port.name for each in port.endpoints}) == (
        "0.333",
        {"1/3"},
    )
    assert "default/empty:80 has no endpoints" in saved
    assert [port.name for port in ports if "rejects" in port.note] == ["empty:80"]


@pytest.mark.parametrize("stopped", ["kube-proxy/worker-1", "controller-manager"])
def test_stale_and_missing_rules_are_those_of_the_gaps(stopped: str) -> None:
    world = after(web(), 1, f"kill {stopped}")
    deleted = web_pod(world, "worker-2")
    world.api("delete", "pods", *key_of(deleted))
    if stopped == "controller-manager":
        run(world, "", "kubectl run web-by-hand --image=nginx:1.27 -l app=web")
    service = rules(after(world, 10))
    marked = {each.note: each for each in service.endpoints if each.tone}
    stale, missing = marked.pop("stale: its Pod is gone"), marked.pop("no rule yet")
    assert (stale.address, stale.share, missing.share, marked) == (f"{deleted['status']['podIP']}:80", "1/3", "", {})
    with in_virtual_time(world):
        gaps = gaps_of(ClusterView.of(world.cluster))
    [gap] = [each for each in gaps if each.kind in (GapKind.RULES, GapKind.ENDPOINTS)]
    assert [f"pod/{key}" for key in gap.missing] == [missing.subject]
    assert not any(each.tone for each in rules(after(world, 30, f"restart {stopped}")).endpoints)


def test_stopped_kube_proxy_keeps_the_rules_of_a_deleted_service_and_writes_no_new_ones() -> None:
    world = after(web(), 1, "kill kube-proxy/worker-1")
    assert opened(world).node.proxy.undone == ["The rules still apply, but nothing updates them."]
    clusters.expose(world, "new", "web")
    world.api("delete", "services", "default", "web")
    node = opened(after(world, 40), EVERYTHING).node
    notes = {port.name: (port.summary, port.note) for port in node.kernel.unfolded}
    assert notes["web"] == ("outdated", "The Service was deleted, but its rules still apply.")
    assert notes["new"][0] == "no rule yet"
    assert (node.proxy.status_now, node.proxy.verb) == ("stopped for 41 s", "restart")
    assert node.proxy.undone == ["2 Services have outdated rules"]


def test_userspace_rules_lead_through_kube_proxy() -> None:
    world = after(web(), 3, "switch kube-proxy/worker-1 userspace")
    assert opened(world).node.proxy.caption == "Connections pass through it"
    assert "redirects to port" in rules(world).note
    assert [each.share for each in rules(world).endpoints] == ["1/3"] * 3
    service = rules(after(world, 3, "kill kube-proxy/worker-1"))
    assert (service.name, service.endpoints) == ("web", [])
    assert "not listening" in service.note


@pytest.mark.parametrize(
    ("fault", "name", "status"),
    [
        ("kill kubelet/worker-1", "kubelet", "stopped"),
        ("pause kubelet/worker-1", "kubelet", "paused"),
        ("kill runtime/worker-1", "runtime", "stopped"),
        ("partition node/worker-1 apiserver", "kubelet", "cut off"),
    ],
)
def test_halted_component_shows_what_it_leaves_undone(fault: str, name: str, status: str) -> None:
    world = after(web(), 1, fault)
    run(world, "", f"kubectl delete pod {key_of(web_pod(world, 'worker-1')).name} --force")
    on_node(world, "late", containers=[{"name": "late", **SLEEPER}])
    detail = opened(after(world, 3))
    halted = {each: getattr(detail.node, each) for each in ("kubelet", "runtime") if getattr(detail.node, each).status}
    assert list(halted) == [name]
    assert halted[name].status_now.startswith(status)
    assert re.fullmatch(r"\d Pods? waits? to start", halted[name].undone[0])
    deleted = detail.groups[0].cards[0]
    assert deleted.lines == ["deleted from the API, but still on the node"]
    assert deleted.on_node.sandbox.containers[0].status == "running"
    late = row(world, "late")
    assert (late.on_node.sandbox.caption, set(steps(late).values())) == ("No sandbox yet", {"open"})


def test_powered_off_node_runs_nothing_and_has_no_rules() -> None:
    detail = opened(after(web(), 5, "kill node/worker-1"))
    assert [card.on_node.sandbox.exists for card in detail.groups[0].cards] == [False]
    assert (detail.node.kernel.unfolded, detail.node.power.verb, detail.node.kubelet.verb) == ((), "restart", "")
    assert [image.name for image in detail.node.images] == ["nginx:1.27"]


def test_powered_off_node_uses_nothing() -> None:
    world = web()
    assert "in use" in str(opened(world))
    assert "in use" not in str(opened(after(world, 5, "kill node/worker-1")))


def test_nothing_from_before_a_reboot_runs() -> None:
    world = after(clusters.kubeadm(), 1)
    run(world, "worker-1", "systemctl disable kubelet")
    detail = opened(after(after(world, 1, "kill node/worker-1"), 5, "restart node/worker-1"))
    assert len(run(world, "worker-1", "crictl ps; iptables-save").splitlines()) == 1
    assert {each.status for card in detail.groups[0].cards for each in card.on_node.sandbox.containers} <= {
        "exited",
        "exited with code 255",
    }
    assert {port.summary for port in detail.node.kernel.listed} == {"no rule yet"}


@pytest.mark.parametrize("has_old_record", [False, True])
def test_after_a_reboot_without_kube_proxy_every_view_lacks_the_rules(has_old_record: bool) -> None:
    world = after(web(), 1, "kill node/worker-1")
    record = KernelTable.objects.get(cluster=world.cluster, node="worker-1", name=KernelTable.RULES)
    after(world, 0, "restart node/worker-1", "kill kube-proxy/worker-1")
    if has_old_record:  # a worker can save a disk once more after the restart
        record.save()
    world.run(1)
    assert "KUBE-" not in run(world, "worker-1", "iptables-save")
    lacking = {port.subject for port in opened(world).node.kernel.listed if port.summary == "no rule yet"}
    assert lacking == services_with_rule_gaps(world) >= {"service/default/kubernetes", "service/default/web"}
    assert "KUBE-SERVICES" not in page(world, "inspect/component/kube-proxy/worker-1")


def test_a_machine_without_a_node_object_lacks_no_rule() -> None:
    world = after(web(), 1, "kill kube-proxy/worker-1", "kill kubelet/worker-1")
    world.api("delete", "nodes", "", "worker-1")
    clusters.expose(world, "new", "web")
    listed = opened(after(world, 2)).node.kernel.listed
    assert {port.subject for port in listed if port.summary == "no rule yet"} == services_with_rule_gaps(world) == set()


@pytest.mark.soak
def test_crowded_node_folds_and_a_selection_unfolds() -> None:
    world = clusters.many_objects()
    detail = opened(world)
    cards, node = detail.groups[0].cards, detail.node
    assert (len(cards), cards[0].tone, node.pods_summary) == (6, "bad", "List all 21 Pods (1 not ready)")
    assert ([port.name for port in node.kernel.unfolded], len(node.kernel.listed)) == (["warehouse"], 33)
    chosen = opened(world, Selection([node.pods[-1].subject, "service/default/tenant-2*"]))
    last = chosen.groups[0].cards[-1]
    assert (last.subject, last.on_node.rank) == (node.pods[-1].subject, 0)
    [service] = chosen.node.kernel.unfolded
    assert (service.name, len(service.endpoints), service.more) == ("tenant-2", 5, "55 more endpoints")
    text = page(world, f"text/?parts={PART}")
    assert (text.count('class="node-sandbox"'), text.count('class="node-service"')) == (21, 33)


def test_past_shows_only_what_was_recorded() -> None:
    world = after(web(), 5, "kill kube-proxy/worker-1")
    text = page(world, f"part?name={PART}&at={world.now - world.cluster.started - 1}")
    for words in ("Rules are not recorded", "as the kubelet last reported it", "nginx:1.27", "stopped for 4 s"):
        assert words in text
    assert not re.search("node-layers|node-service|node-power", text)


def test_viewers_and_exercises_get_no_more_than_they_may_see() -> None:
    world = after(shop(web()), 15)
    text = page(world, f"part?name={PART}")
    assert "PID 1 sleep" in text
    assert not re.search("bank-login|planted|1d", re.sub(r'(id|data-version)="\S+"', "", text))
    with in_virtual_time(world):
        assert "PID" not in html_of(detail_of(as_seen(ClusterView.of(world.cluster), frozenset()), PART))
    LabRun.objects.create(cluster=world.cluster, lab="blind-drill", fog={CAUSES: "hidden"})
    text = page(world, f"part?name={PART}")
    assert "node-sandbox" in text
    assert not re.search("PID|nginx:1.27|128Mi<|/login|node-service", text)


@pytest.mark.soak
def test_node_is_rendered_again_only_after_a_change() -> None:
    world, version = web(), ""

    def has_changed(query: str = "") -> bool:
        nonlocal version
        text = page(world, f"part?name={PART}&version={version}{query}")
        version = re.search('data-version="(.*?)"', text)[1] if text else version
        return bool(text)

    assert has_changed()
    changes = []
    for _ in range(10):
        world.run(2)
        changes.append(has_changed())
    assert changes.count(True) == 2  # one for each heartbeat
    run(world, "", "kubectl create configmap unrelated")
    assert not has_changed()
    run(world, "", f"kubectl exec {key_of(web_pod(world, 'worker-1')).name} -- touch /tmp/new")
    assert has_changed()
    after(world, 0, "pause kube-proxy/worker-1")
    assert has_changed()
    clusters.expose(world, "new", "web")
    after(world, 2)
    assert has_changed()
    after(world, 0, "resume kube-proxy/worker-1")
    assert has_changed()
    world.run(2)
    has_changed()
    assert not has_changed()
    assert has_changed("&show=service/default/new")


def test_time_alone_ends_a_pull() -> None:
    world = after(pulling(), 0, "pause kubelet/worker-1")
    version = re.search('data-version="(.*?)"', page(world, f"part?name={PART}"))[1]
    text = page(after(world, 2), f"part?name={PART}&version={version}")
    assert "httpd:2.4" in text
    assert "pulling" not in text


def test_a_container_that_crictl_stops_gets_a_new_id_in_the_same_sandbox() -> None:
    world = web()
    before = row(world, "web").on_node.sandbox
    (container,) = before.containers
    run(world, "worker-1", f"crictl stop {container.id}")
    sandbox = row(after(world, 15), "web").on_node.sandbox
    assert sandbox.id == before.id
    assert sandbox.id in run(world, "worker-1", "crictl pods").split()
    assert sandbox.containers[0].id != container.id
    assert sandbox.containers[0].id in page(world, f"part?name={PART}")
