"""The feed reads a part of the status when it may have changed, and leaves no gap between two batches."""

from typing import Any

import pytest

from core.journal.tail import POLL
from core.models import Cluster, Failure, LabRun
from core.simulator.faults import act
from core.web.dashboard.feed.batches import BRIEF, Position
from core.web.dashboard.feed.reader import FeedReader
from core.web.dashboard.feed.reading import status_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


class Watched:
    """A cluster with an open dashboard. The reader's wall clock stands unless a test moves it."""

    def __init__(self, *, is_marked: bool = True) -> None:
        self.world, self.wall, self.written = World(workers=1), 0.0, 0
        Cluster.objects.update(watched_until=1e12 if is_marked else 0)
        self.reader = FeedReader(self.world.host.server, lambda: self.wall)
        self.reader.read()

    def write(self) -> None:
        self.written += 1
        self.world.create("configmaps", {"metadata": {"name": f"c{self.written}", "namespace": "default"}})

    def status(self, **options: Any) -> dict[str, Any]:
        return dict((self.reader.read(**options) or {}).get("status", {}))

    def fault(self, verb: str, target: str) -> None:
        act(self.world.cluster, verb, target, now=lambda _: self.world.now)

    @property
    def etcd(self) -> dict[str, Any]:
        return dict(status_of(Cluster.objects.get())["etcd"])


def test_nothing_new_costs_one_query(django_assert_num_queries: Any) -> None:
    watched = Watched()
    with django_assert_num_queries(1):
        assert watched.reader.read() is None


def test_write_to_a_stable_etcd_is_described_by_its_commits_until_the_next_poll() -> None:
    watched = Watched()
    watched.write()
    made = watched.reader.read()
    assert made is not None
    assert "status" not in made
    commits = {event["member"]: event["commit"] for event in made["journal"] if event["k"] == "raft.commit"}
    assert commits == {member["name"]: member["last_index"] for member in watched.etcd["members"]}
    watched.wall += POLL
    assert watched.status(slowdown=2) == {}
    assert watched.status() == {"etcd": watched.etcd}


def test_etcd_is_read_when_the_batch_lacks_commits() -> None:
    watched = Watched()
    for _ in range(BRIEF.fine):
        watched.write()
    assert watched.status(detail=BRIEF)["etcd"] == watched.etcd


def test_etcd_is_read_when_its_messages_are_not_journaled() -> None:
    watched = Watched(is_marked=False)
    watched.write()
    assert watched.status()["etcd"] == watched.etcd


def test_every_step_of_an_election_is_read_without_a_poll() -> None:
    watched = Watched()
    first = watched.etcd["leader"]
    watched.fault("kill", first)
    shown: dict[str, Any] = {}
    for step in range(40):
        if step == 30:
            watched.fault("restart", first)
        shown |= watched.status()
        assert shown["etcd"]["leader"] == watched.etcd["leader"]
        if step < 30:
            assert shown["etcd"] == watched.etcd
        watched.world.run(0.1)
    assert shown["etcd"]["leader"] not in (first, None)


def test_poll_finds_what_a_lab_hides() -> None:
    watched = Watched()
    LabRun.objects.create(cluster=watched.world.cluster, fog={"scheduler": "not yet"})
    assert not watched.reader.is_poll_due(1)
    watched.wall += POLL
    assert [row["name"] for row in watched.status()["components"] if "fog" in row] == ["scheduler"]


def test_poll_of_an_unchanged_cluster_costs_two_queries(django_assert_num_queries: Any) -> None:
    watched = Watched()
    watched.wall += POLL
    with django_assert_num_queries(2):
        assert watched.reader.read() is None


def test_poll_follows_a_failing_control_loop() -> None:
    watched = Watched()
    Failure.objects.create(cluster=watched.world.cluster, since=0, tries=0, next_try=0)
    for tries in (1, 2):
        Failure.objects.update(tries=tries)
        watched.wall += POLL
        assert [row["tries"] for row in watched.status()["failures"]] == [tries]
    Failure.objects.all().delete()
    watched.wall += POLL
    assert watched.status() == {"failures": []}


def test_first_batch_starts_where_the_first_socket_has_caught_up() -> None:
    watched = Watched()
    reader, cluster = FeedReader(watched.world.host.server), Cluster.objects.get()
    reader.catch_up(Position(cluster.revision, cluster.journal_seq))
    watched.write()
    assert [row[1] for row in (reader.read() or {})["objects"]] == ["default/c1"]
