"""From a change to the write of a person that it follows from."""

import pytest
from django.db.models import Value

from core.models import Cluster
from core.web.dashboard.feed import lineage as lineages
from core.web.dashboard.feed.batches import Position
from core.web.dashboard.feed.lineage import OF_NO_PERSON, Lineage, Link, is_person
from core.web.dashboard.feed.reading import read_batch
from core.web.dashboard.feed.snapshot import snapshot, writes
from tests.support.builders import make_pod
from tests.support.kubernetes.apiserver.objects import deployment
from tests.support.world import World

ADMIN, MANAGER = "kubernetes-admin", "system:kube-controller-manager"


ACTORS = {
    ADMIN: True,
    "alice": True,
    "system:serviceaccount:shop:deployer": True,
    "system:serviceaccount:kube-system:replicaset-controller": False,
    "system:node:worker-1": False,
    MANAGER: False,
    "system:apiserver": False,
    "": False,
}


@pytest.mark.parametrize(("actor", "expected"), ACTORS.items())
def test_person_is_whoever_is_outside_the_control_plane(actor: str, expected: bool) -> None:
    assert is_person(actor) is expected


@pytest.mark.django_db
def test_database_knows_people_alike() -> None:
    World(members=1)
    by_name = {actor: Cluster.objects.annotate(actor=Value(actor)).exclude(OF_NO_PERSON) for actor in ACTORS}
    assert {actor: found.exists() for actor, found in by_name.items()} == ACTORS


def followed(*links: Link) -> Lineage:
    lineage = Lineage()
    lineage.follow(links)
    return lineage


def test_chain_leads_to_the_write_it_began_with() -> None:
    lineage = followed(
        Link(10, "deployments.apps/default/shop", ADMIN, 0),
        Link(11, "replicasets.apps/default/shop-1", MANAGER, 10),
        Link(12, "pods/default/shop-1-a", MANAGER, 11),
    )
    assert lineage.of_thing("pods/default/shop-1-a") == 10


def test_what_follows_from_nobody_has_no_beginning() -> None:
    lineage = followed(Link(10, "pods/default/a", MANAGER, 3))
    assert lineage.of_thing("pods/default/a") == 0


def test_a_change_without_beginning_does_not_hide_the_one_before() -> None:
    lineage = followed(Link(10, "pods/default/a", ADMIN, 0), Link(11, "pods/default/a", "system:node:worker-1", 0))
    assert lineage.of_thing("pods/default/a") == 10


def test_it_forgets_the_oldest(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(lineages, "KEPT", 3)
    lineage = followed(*(Link(number, f"pods/default/{number}", ADMIN, 0) for number in range(1, 9)))
    assert [lineage.of_thing(f"pods/default/{number}") for number in (5, 6, 7, 8)] == [0, 6, 7, 8]


@pytest.mark.django_db(transaction=True)
def test_story_begins_with_the_author_and_pods_follow() -> None:
    world = World(workers=2)
    world.run(2)
    before = snapshot(world.host.server)
    assert not [one for one in before["journal"] if one["k"] == "write"]  # nobody has written yet
    world.create("deployments.apps", deployment("shop", replicas=2))
    world.run(5)
    for journal in (
        read_batch(world.host.server, Position(*before["at"]))["journal"],
        snapshot(world.host.server)["journal"],
    ):
        (write,) = [one for one in journal if one["k"] == "write"]
        assert write["say"] == "kubernetes-admin created Deployment shop"
        started = [one for one in journal if one["k"] == "event" and one.get("reason") == "Started"]
        assert len(started) == 2
        assert {one["root"] for one in started} == {write["s"]}
        decided = [one for one in journal if one["k"] == "schedule"]
        assert {one["root"] for one in decided} == {write["s"]}


@pytest.mark.django_db(transaction=True)
def test_who_deletes_a_pod_deleted_it_though_it_ends_later() -> None:
    world = World(workers=1)
    world.create("pods", make_pod("web").obj())
    world.run(5)
    before = Position(*snapshot(world.host.server)["at"])
    world.api("delete", "pods", "default", "web")
    for journal in (read_batch(world.host.server, before)["journal"], snapshot(world.host.server)["journal"]):
        assert [one["say"] for one in journal if one["k"] == "write"][-1] == "kubernetes-admin deleted Pod web"


@pytest.mark.django_db(transaction=True)
def test_what_is_written_while_a_snapshot_is_read_is_told() -> None:
    world = World(workers=0)
    read_before = Cluster.objects.get(pk=world.cluster.pk)
    world.create("pods", make_pod("web").obj())
    world.host.server.cache.catch_up()
    (entry,) = writes(read_before, world.now, world.host.server.cache.revision)
    assert entry.event.name == "default/web"
