"""Requests are counted by Service and second, in few journal entries that have their own retention."""

from types import SimpleNamespace

import pytest

from core.journal.events import RequestsCounted
from core.journal.traffic import counts_between, totals_of
from core.kubernetes.client import Agenda
from core.linux.kernel.interfaces import Exchange
from core.models import Cluster, JournalEntry
from core.simulator.engine.history import retention
from core.simulator.engine.history.rewind import rewound
from core.simulator.engine.nodes.request_counts import PATHS_MAX, RequestCounts
from tests.support.world import World

pytestmark = pytest.mark.quick


def exchange(time: float, outcome: str = "answered", status: int = 200, seconds: float = 0.002, **more) -> Exchange:
    return Exchange(time, "default/client", "default/web-1", "default/web", outcome, status, seconds, 1)._replace(
        **more
    )


def written(exchanges: list[Exchange], speed: float = 1.0, *, save_each: bool = False) -> list[RequestsCounted]:
    entries: list[RequestsCounted] = []
    transaction, counts = SimpleNamespace(record=entries.append), RequestCounts(Agenda(0.0), lambda: speed)
    for one in exchanges:
        counts.count(one)
        if save_each:
            counts.save(transaction, one.time)
    counts.save(transaction, 1e9)
    return [entry for entry in entries if isinstance(entry, RequestsCounted)]


def test_requests_are_counted_by_second_outcome_and_latency() -> None:
    (entry,) = written(
        [
            exchange(5.1, weight=3),
            exchange(5.2, seconds=0.003),
            exchange(5.3, seconds=0.4),
            exchange(5.4, status=503),
            exchange(6.0, "timeout", 0, 1.0),
            exchange(6.5, service=""),
        ]
    )
    assert entry.counts == (
        (5, "default/web", "error", 2.0, 1),
        (5, "default/web", "success", 2.25, 4),
        (5, "default/web", "success", 400.0, 1),
        (6, "default/web", "timeout", 1000.0, 1),
    )
    assert ("default/client", "", "default/web-1", "success", 1) in entry.paths
    assert (entry.start, entry.end) == (5.1, 6.5)


def test_pages_are_recorded_only_for_a_service_that_fails() -> None:
    working = [exchange(5.1, page="/"), exchange(5.1, page="/", service="default/other")]
    assert "pages" not in written(working)[0].to_wire()
    (entry,) = written([*working, exchange(5.2, status=502, page="/api/", weight=2)])
    assert entry.pages == (("default/web", "/", "success", 200, 1), ("default/web", "/api/", "error", 502, 2))
    assert RequestsCounted.from_wire(entry.to_wire()) == entry


@pytest.mark.parametrize(("speed", "most"), [(1, 63), (60, 6)])
def test_a_minute_of_dense_traffic_takes_few_entries_and_loses_nothing(speed: int, most: int) -> None:
    entries = written([exchange(tenth / 10) for tenth in range(600)], speed, save_each=True)
    assert len(entries) <= most
    assert totals_of(count for entry in entries for count in entry.counts).requests == 600


def test_only_counts_that_are_held_back_set_a_timer() -> None:
    agenda = Agenda(0.0)
    counts = RequestCounts(agenda, lambda: 1.0)
    for time in (5.0, 5.1, 5.2):
        counts.count(exchange(time))
        assert (counts.is_due(time), agenda.next_due()) == (True, None)
        counts.save(SimpleNamespace(record=lambda entry: None), time)
    counts.count(exchange(5.5))
    assert (counts.is_due(5.5), agenda.next_due(), counts.is_due(6.0)) == (False, 6.0, True)


def test_many_paths_are_cut_but_not_the_failures_or_the_totals() -> None:
    (entry,) = written([*(exchange(1, pod=f"default/{n}", weight=2) for n in range(99)), exchange(1, "refused")])
    assert (len(entry.paths), entry.paths[0].outcome) == (PATHS_MAX, "refused")
    assert totals_of(entry.counts)[:2] == (199, 1)


@pytest.mark.django_db
def test_counts_have_a_past_and_expire_without_displacing_other_entries(monkeypatch: pytest.MonkeyPatch) -> None:
    world = World(members=1, workers=1)
    start = world.now
    for _ in range(20):
        world.run(1)
        world.host.requests.count(exchange(world.now))
        world.run()
    cluster = Cluster.read(world.cluster.pk)
    assert len(counts_between(cluster.pk, start + 5, start + 9)) == 5
    fork = rewound(cluster, start + 10.5).checkpoint.parts[JournalEntry]
    assert sum(row["kind"] == "traffic" for row in fork) == 10

    others = JournalEntry.objects.exclude(kind__startswith="traffic")
    kept = others.count()
    monkeypatch.setattr(retention, "JOURNAL_KEPT", kept)
    monkeypatch.setattr(retention, "LOOK_BACK", 8.0)
    retention.forget_entries(cluster, world.now)
    assert (len(counts_between(cluster.pk, start, world.now)), others.count()) == (8, kept)
    monkeypatch.setattr(retention, "COUNTS_BYTES_MAX", 600)
    retention.forget_entries(cluster, world.now)
    assert 1 <= len(counts_between(cluster.pk, start, world.now)) <= 4


def test_a_quiet_server_keeps_a_path_beside_one_with_many_clients() -> None:
    busy = [exchange(1, client=f"default/{n}", weight=2) for n in range(99)]
    (entry,) = written([*busy, exchange(1, pod="default/web-2")])
    assert {path.pod for path in entry.paths} == {"default/web-1", "default/web-2"}
