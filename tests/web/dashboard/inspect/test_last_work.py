"""On a first visit, each component shows its last stored action."""

from dataclasses import replace

import pytest
from django.utils.html import strip_tags

from core.analysis.readmodel import last_writes
from core.analysis.readmodel.cluster_view import ClusterView
from core.analysis.readmodel.secrecy import CAUSES, EXPLANATIONS
from core.journal.events import Reconciled
from core.kubernetes.etcd import Group
from core.lib.kube.requests import BY_CLIENT, User
from core.models import Cluster, JournalEntry, Revision
from core.simulator.engine.history import forks
from core.simulator.engine.lifecycle import checkpoint
from core.web.dashboard.feed import snapshot
from core.web.dashboard.feed.last_work import USERS
from core.web.dashboard.inspect import last_work
from core.web.dashboard.inspect.controller.facts import loops
from core.web.dashboard.inspect.text_view.tables import tables
from tests.support.analysis.why.outlook import get, inject
from tests.support.builders import make_pod
from tests.support.simulator.engine.credentials import SECRET
from tests.support.web.dashboard.demo import working_world
from tests.support.web.dashboard.recorded_site import in_virtual_time
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def world() -> World:
    world = working_world(has_users=False)
    assert not JournalEntry.objects.filter(cluster=world.cluster, kind=Reconciled.kind).exists()
    return world


def text_of(world: World, path: str) -> str:
    return " ".join(strip_tags(get(world, path).text).split())


def view_of(world: World) -> ClusterView:
    with in_virtual_time(world):
        return ClusterView.of(Cluster.objects.get(pk=world.cluster.pk))


def scale(world: World, replicas: int) -> None:
    world.patch("deployments.apps", "default", "web", {"spec": {"replicas": replicas}})
    world.run(10)


@pytest.mark.parametrize(
    ("subject", "action"),
    [
        ("controller/deployment", "updated the status of Deployment web"),
        ("controller/replicaset", "updated the status of ReplicaSet web-"),
        ("controller/root-ca-certificate-publisher", "created ConfigMap"),
        ("controller/route", "updated the status of Node worker-"),
        ("apiserver/", "system:node:worker-3: updated the status of"),
        ("etcd/", "system:node:worker-3: updated the status of"),
        ("component/kubelet/worker-1", "updated the status of"),
        ("component/runtime/worker-1", "started the container nginx of Pod web-"),
        ("component/kube-proxy/worker-1", "wrote the rules for"),
    ],
)
def test_a_first_visit_shows_the_last_stored_action_with_its_age(world: World, subject: str, action: str):
    section = text_of(world, f"inspect/{subject}").partition("Last stored action")[2]
    age, _, rest = section.partition(" ago ")
    assert age.strip() in ("1 min", "59 s", "50 s")
    assert action in rest[:80]


def test_the_list_the_diagram_and_the_text_view_agree(world: World):
    in_snapshot = get(world, "snapshot.json").json()["last_writes"]
    listed, text_view = text_of(world, "inspect/controllers/"), text_of(world, "text/")
    for name in ("deployment", "replicaset", "endpoint-slice"):
        line = f"{name} {in_snapshot[name]['text']} · 1 min ago"
        assert line in listed
        assert line in text_view
    assert "cronjob" not in in_snapshot
    assert "cronjob has not written anything" in listed
    assert "scheduler bound Pod web-" in text_view
    assert "runtime/worker-1 started the container nginx" in text_view
    assert "kube-proxy/worker-3 wrote the rules for" in text_view


def test_a_runtime_lists_its_actions_from_the_newest():
    world = World(workers=1, profile="classroom")
    world.run(5)
    view = view_of(world)
    assert last_work.of_component(view, view.part("runtime/worker-1")).text == "has no sandbox, container or image"
    pod = make_pod("once").on("worker-1")
    pod.spec.update(restartPolicy="Never", containers=[{"name": "main", "image": "busybox:1.37", "command": ["true"]}])
    world.create("pods", pod.obj())
    world.run(10)
    assert [each.text for each in last_work.runtime_actions(view_of(world), "worker-1", 5)] == [
        "stopped the sandbox of Pod once",
        "started the container main of Pod once",
        "created the container main of Pod once",
        "pulled the image docker.io/library/busybox:1.37",
        "created the sandbox of Pod once",
    ]


def test_the_write_of_a_shared_account_is_not_given_to_one_controller(world: World):
    assert "shares the ServiceAccount node-controller with node," in text_of(world, "inspect/controller/taint-eviction")
    assert "taint-eviction shared account node-controller:" in text_of(world, "inspect/controllers/")


def test_the_token_controller_shares_no_write_with_the_leader_election(world: World):
    assert last_work.of_controller(view_of(world), "serviceaccount-token").text == "has not written anything"
    assert "serviceaccount-token" not in get(world, "snapshot.json").json()["last_writes"]
    world.create("secrets", SECRET)
    world.patch("secrets", "default", "ci", {"data": None})
    world.run(10)
    work = last_work.of_controller(view_of(world), "serviceaccount-token")
    assert (work.text, work.account) == ("changed Secret ci", "")


def test_a_person_who_impersonates_a_controller_does_not_do_its_work(world: World):
    config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "forged"}}
    user = User(USERS["cronjob"], ("system:masters",))
    world.api("create", "configmaps", "default", body=config_map, user=user, cause=BY_CLIENT)
    view = view_of(world)
    assert last_work.of_controller(view, "cronjob").age is None
    assert last_work.of_store(view).text == f"a client as {user.name}: created ConfigMap forged"


def test_the_past_has_no_later_work_and_no_disk(world: World):
    before = last_work.of_controller(view_of(world), "replicaset")
    then = world.now
    world.run(5)
    scale(world, 6)
    assert last_work.of_controller(view_of(world), "replicaset").revision > before.revision
    past = ClusterView.at(Cluster.objects.get(pk=world.cluster.pk), then)
    assert last_work.of_controller(past, "replicaset") == before
    on_disk = last_work.of_component(past, past.part("runtime/worker-1"))
    assert (on_disk.text, on_disk.age) == ("not recorded for the past", None)
    at_then = snapshot.snapshot_then(world.host.server, then)["last_writes"]["replicaset"]
    assert then - at_then["at"] == before.age


def test_a_restored_checkpoint_takes_back_later_work(world: World):
    saved = checkpoint.take(world.cluster, now=world.now)
    before = last_work.of_controller(view_of(world), "replicaset")
    scale(world, 6)
    cache = world.host.server.cache
    assert last_writes.last_writes(world.cluster.pk, cache, 10**9)[USERS["replicaset"]].revision > before.revision
    forks.reset(world.cluster, saved)
    assert last_writes.last_writes(world.cluster.pk, cache, 10**9)[USERS["replicaset"]].revision == before.revision


def test_after_compaction_only_stored_writes_count(world: World):
    assert last_work.of_component(view_of(world), view_of(world).part("scheduler")).text.startswith("bound Pod")
    with Group(world.cluster.pk, world.host.server.now).transaction() as transaction:
        transaction.compact(transaction.revision)
        transaction.purge(transaction.revision)
    view = view_of(world)
    assert not last_work.of_component(view, view.part("scheduler")).text.startswith("bound Pod")
    assert last_work.of_controller(view, "cronjob").text == "no write in the stored history"
    kept = last_work.of_controller(view, "deployment")
    assert "Deployment web" in kept.text
    assert (kept.revision, kept.notes) == (
        0,
        ("The history of that time was compacted, so a later write may be missing.",),
    )


def test_a_later_view_reads_only_the_new_revisions(world: World, monkeypatch: pytest.MonkeyPatch):
    assert view_of(world).last_writes
    known = view_of(world).cluster.revision
    read: list[int] = []
    authors = last_writes._authors

    def counting(*arguments: int):
        rows = authors(*arguments)
        read.extend(row[0] for row in rows)
        return rows

    monkeypatch.setattr(last_writes, "_authors", counting)
    scale(world, 5)
    assert get(world, "snapshot.json").json()["last_writes"] == get(world, "snapshot.json").json()["last_writes"]
    assert get(world, "snapshot.json?at=30").json()["last_writes"]
    new = Revision.objects.filter(cluster=world.cluster, revision__gt=known).exclude(resource__startswith="leases")
    assert read == sorted(new.values_list("revision", flat=True))


def test_a_write_without_a_dashboard_replaces_an_older_reconcile(world: World):
    Cluster.note([world.cluster.pk], watched_until=1e18)
    scale(world, 5)
    assert next(loop for loop in loops(view_of(world), "controller-manager") if loop.name == "deployment").last
    Cluster.note([world.cluster.pk], watched_until=0)
    scale(world, 6)
    assert not next(loop for loop in loops(view_of(world), "controller-manager") if loop.name == "deployment").last


@pytest.mark.parametrize("key", [EXPLANATIONS, CAUSES, "kubelet/worker-1"])
def test_an_exercise_shows_no_stored_work(world: World, key: str, monkeypatch: pytest.MonkeyPatch):
    view = replace(view_of(world), hidden={key: "hidden"})
    works = [last_work.of_component(view, part) for part in view.parts.values() if part.kind != "node"]
    works += [last_work.of_store(view), *(last_work.of_controller(view, name) for name in USERS)]
    assert set(works) == {last_work.LastWork("not shown during this exercise")}
    assert last_work.runtime_actions(view, "worker-1", 5) == tables(view)["last_actions"].rows == []
    monkeypatch.setattr(snapshot, "hidden_in", lambda _: view.hidden)
    assert snapshot.snapshot(world.host.server)["last_writes"] == {}


def test_the_cloud_controller_manager_is_one_click_from_the_controller_manager(world: World):
    link = 'data-inspect="controllers/cloud-controller-manager"'
    assert link in get(world, "inspect/controllers/").text
    assert "runs the service controller for load balancers" in text_of(world, "inspect/controllers/")
    cloud = text_of(world, "inspect/controllers/cloud-controller-manager")
    assert "runs the controllers that every cluster has" in cloud
    assert "The service controller provisions a load balancer" in cloud
    assert "deletes a Node when its machine no longer exists" in cloud
    inject(world, "kill cloud-controller-manager")
    assert link in get(world, "inspect/controllers/").text


def test_a_cluster_without_a_cloud_says_that_it_has_no_cloud_controller_manager():
    world = World(without=("cloud",))
    assert "This cluster has no cloud controller manager" in text_of(world, "inspect/controllers/")
    assert "The service controller" not in text_of(world, "inspect/controllers/cloud-controller-manager")
    assert "does not run in this cluster" in text_of(world, "inspect/controller/service")
