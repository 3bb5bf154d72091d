"""A slice stores what separate transactions would store, with one commit. test_postgres.py runs this file too."""

from concurrent.futures import ThreadPoolExecutor, wait
from contextlib import nullcontext, suppress
from math import inf
from operator import itemgetter
from random import Random
from unittest.mock import Mock

import pytest
from django.db import DatabaseError, connection, connections, transaction
from django.test.utils import CaptureQueriesContext

from core.kubernetes.apiserver.processing.evaluation import _Pause
from core.kubernetes.etcd import Group
from core.models import Cluster, ClusterObject, RoleState, unit_of_work
from core.models.store import store
from core.models.unit_of_work import WriteConflict
from core.models.write_buffer import Table, Write, coalesce
from core.simulator.engine.loop.fence import Fence, Fenced
from tests.support.kubernetes.etcd.store import Store as Etcd
from tests.support.kubernetes.etcd.store import put

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture(autouse=True)
def no_time_limit(monkeypatch):
    monkeypatch.setattr(unit_of_work, "LOCK_SECONDS", inf)


@pytest.fixture
def etcd():
    return Etcd()


@pytest.fixture
def elsewhere():
    """Runs a function on another connection, and returns its future."""
    with ThreadPoolExecutor(1) as thread:
        yield thread.submit
        thread.submit(connections.close_all)
        if connection.vendor == "postgresql":
            thread.submit(lambda: connection.close_pool())


def keys():
    return [key.rpartition("/")[2] for key in ClusterObject.objects.order_by("pk").values_list("key", flat=True)]


def write_as_client(etcd, key):
    with Group(etcd.cluster.pk, lambda _: etcd.now).transaction() as client:
        client.propose([put(key)])


def test_coalescing_keeps_the_last_state_and_the_order_of_creation():
    table = Table("t", "put", itemgetter(slice(1)), "delete")
    first = Write(table, [("a", 1), ("b", 1), ("c", 1), ("d", 1)], [])
    second = Write(table, [("a", 2), ("b", 2)], [("a",), ("d",)])
    assert coalesce([first, second]) == [Write(table, [("b", 2), ("c", 1), ("a", 2)], [("a",), ("d",)])]


def test_a_slice_runs_no_sql_after_its_first_transaction_and_is_invisible_until_it_ends(etcd, elsewhere):
    seen = []
    with store.slice(etcd.cluster.pk):
        etcd.write("a")
        store.on_commit(lambda: seen.append(elsewhere(keys).result()))
        store.after_slice(lambda: seen.append(store.in_slice))
        with CaptureQueriesContext(connection) as statements:
            etcd.write("b")
        assert (list(statements), seen, elsewhere(keys).result()) == ([], [], [])
    assert seen == [["a", "b"], False]


def test_a_slice_does_not_block_the_writers_of_other_clusters(etcd, elsewhere):
    with store.slice(etcd.cluster.pk):
        etcd.write("a")
        elsewhere(Cluster.objects.create, name="other", clock_base=0, clock_anchor=0).result(30)


def test_a_client_waits_for_the_slice_and_neither_loses_a_write(etcd, elsewhere):
    with store.slice(etcd.cluster.pk):
        elsewhere(write_as_client, etcd, "early").result(30)
        etcd.write("a")
        client = elsewhere(write_as_client, etcd, "late")
        assert not wait([client], 0.2).done
        etcd.write("b")
    client.result(30)
    assert keys() == ["early", "a", "b", "late"]


def test_a_long_slice_lets_clients_in(etcd, elsewhere, monkeypatch):
    monkeypatch.setattr(unit_of_work, "LOCK_SECONDS", -1)
    with store.slice(etcd.cluster.pk):
        etcd.write("a")
        elsewhere(write_as_client, etcd, "b").result(30)
        etcd.write("c")
    assert keys() == ["a", "b", "c"]


def test_a_slow_expression_lets_clients_in(etcd, elsewhere, monkeypatch):
    monkeypatch.setattr(unit_of_work, "LOCK_SECONDS", 3600)
    with store.slice(etcd.cluster.pk):
        etcd.write("a")
        monkeypatch.setattr(unit_of_work, "monotonic", lambda: inf)
        _Pause(etcd.cluster.pk, pytest.fail)()
        assert elsewhere(keys).result() == ["a"]


def test_a_writer_that_has_the_write_lock_neither_deadlocks_nor_is_overwritten(etcd, elsewhere):
    is_sqlite = connection.vendor == "sqlite"  # on PostgreSQL, it waits for the row
    with pytest.raises(WriteConflict) if is_sqlite else nullcontext(), store.slice(etcd.cluster.pk):
        etcd.write("a")
        client = elsewhere(transaction.atomic(write_as_client), etcd, "b")
        wait([client], 30 if is_sqlite else 0)
    client.result(30)
    assert keys() == (["b"] if is_sqlite else ["a", "b"])


def test_a_fenced_slice_stores_nothing(etcd):
    fence = Fence(etcd.cluster.pk, "worker", 0.0)
    RoleState.objects.update(epoch=99)

    def work():
        with etcd.group.transaction() as each:
            fence.check()
            each.propose([put("a")])
        with suppress(Fenced):
            keys()

    with pytest.raises(Fenced), store.slice(etcd.cluster.pk):
        work()
    assert keys() == []


@pytest.mark.parametrize("failing", ["statement", "commit"])
def test_a_slice_that_catches_a_database_error_stores_nothing_more(etcd, monkeypatch, failing):
    committed = Mock()

    def work():
        etcd.write("a")
        store.on_commit(committed)
        with suppress(DatabaseError), monkeypatch.context() as patch, store.transaction(etcd.cluster.pk):
            patch.setattr(connections["default"], "commit", Mock(side_effect=DatabaseError))
            Cluster.objects.update(speed=None if failing == "statement" else 2)
        with suppress(DatabaseError):
            etcd.write("b")

    with pytest.raises(DatabaseError), store.slice(etcd.cluster.pk):
        work()
    assert (keys(), committed.called) == ([], False)


def run_random_transaction(etcd, random, seen):
    """Write, and perhaps query, write through the ORM, nest or fail."""
    is_nested = random.random() < 0.1
    with suppress(LookupError), transaction.atomic() if is_nested else nullcontext():
        with etcd.group.transaction() as each:
            op = put(random.choice("abc"), expected=random.choice([None, None, 0]))
            op.value = random.choice([op.value, op.value, None])
            seen.append(each.propose([op]))
            if random.random() < 0.15:
                seen.append(keys())
            if random.random() < 0.15:
                Cluster.objects.update(touched=random.random())
            if random.random() < 0.2:
                raise LookupError
        if random.random() < 0.4:
            raise LookupError
    row = Cluster.read(etcd.cluster.pk) if random.random() < 0.1 else store.cluster(etcd.cluster.pk)
    seen.append((row.position, row.touched))


def run_random_history(seed, scope):
    etcd, random, seen = Etcd(), Random(seed), []
    Cluster.objects.update(touched=0)
    for _ in range(12):
        with scope(etcd.cluster.pk):
            for _ in range(6):
                run_random_transaction(etcd, random, seen)
        write_as_client(etcd, random.choice("abc"))
        seen.append(list(ClusterObject.objects.order_by("pk").values_list("key", "revision", "version")))
    seen += etcd.cluster.journal.values_list("seq", "kind", "data")
    seen += etcd.cluster.members.order_by("name").values_list("runs", "commit", "memory")
    etcd.cluster.delete()
    return seen


@pytest.mark.parametrize("seed", range(5))
def test_random_transactions_have_the_same_results_in_a_slice(seed):
    assert run_random_history(seed, store.slice) == run_random_history(seed, nullcontext)
