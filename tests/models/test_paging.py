"""Large reads page by key."""

import pytest

from core.journal.events import RequestsCounted
from core.journal.traffic import PAGE, counted_between
from core.models import JournalEntry
from core.models.paging import paged
from tests.support.machine import ROOT
from tests.support.world import World

FIRST = 1_000_000


@pytest.fixture
def entries(db):
    cluster = World(newborn=True).cluster
    JournalEntry.objects.bulk_create(
        JournalEntry(
            cluster=cluster,
            seq=FIRST + at,
            revision=0,
            time=at,
            kind=RequestsCounted.kind,
            data={"start": at, "end": at},
        )
        for at in range(3 * PAGE)
    )
    return JournalEntry.objects.filter(seq__gte=FIRST)


@pytest.mark.parametrize(("order", "size"), [("seq", 7), ("-seq", PAGE), ("pk", 1000)])
def test_pages_hold_each_row_once(entries, order, size):
    columns = "id", "seq", "time"
    assert list(paged(entries, order, columns, size)) == list(entries.order_by(order).values_list(*columns))


def test_recent_traffic_reads_one_page(entries, django_assert_num_queries):
    cluster_id = entries[0].cluster_id
    with django_assert_num_queries(1) as queries:
        assert len(counted_between(cluster_id, 3 * PAGE - 10, 3 * PAGE)) == 10
    assert int(queries[0]["sql"].rpartition("LIMIT ")[2]) <= PAGE
    assert [entry.start for entry in counted_between(cluster_id, 5, 3 * PAGE)] == list(range(5, 3 * PAGE))


def test_no_query_relies_on_a_server_side_cursor():
    sources = (path for path in (ROOT / "core").rglob("*.py") if "migrations" not in path.parts)
    assert [path.name for path in sources if ".iterator(" in path.read_text()] == []
