"""The guard around each object's reader."""

import sqlite3

import pytest
from django.db import InterfaceError, OperationalError

from core.lib.kube import unreadable
from core.lib.kube.errors import NotFound, StaleState
from core.lib.kube.steps import TooComplex
from core.models import Cluster

pytestmark = pytest.mark.quick

PODS = [{"kind": "Pod", "metadata": {"namespace": "default", "name": name}} for name in ("a", "odd", "c")]


def name(pod):
    if pod["metadata"]["name"].startswith("odd"):
        raise ValueError("two\nlines \x1b[2J")
    return pod["metadata"]["name"]


def test_the_guard_raises_in_tests():
    with pytest.raises(ValueError, match="two"):
        list(unreadable.read_each(name, PODS))


def test_the_other_objects_are_read_and_the_log_has_one_line(lenient_guard, caplog):
    assert list(unreadable.read_each(name, PODS)) == ["a", "c"]
    assert list(unreadable.read_each(name, PODS, instead=lambda pod: "?")) == ["a", "?", "c"]
    (line,) = caplog.messages
    assert "Pod default/odd" in line
    assert "test_unreadable.py" in line
    assert line.isprintable()


def test_many_unreadable_objects_fill_neither_the_memory_nor_the_log(lenient_guard, caplog):
    pods = [{"metadata": {"name": f"odd-{number}"}} for number in range(3 * unreadable.LOGGED_MAX)]
    assert list(unreadable.read_each(name, pods + pods)) == []
    assert len(caplog.messages) == sum(map(len, unreadable.guard.logged.values())) == unreadable.LOGGED_MAX


@pytest.mark.parametrize(
    "error",
    [
        *(OperationalError(), InterfaceError(), sqlite3.OperationalError(), Cluster.DoesNotExist()),
        *(MemoryError(), StaleState(), TooComplex(), NotFound("gone")),
    ],
    ids=lambda error: type(error).__name__,
)
def test_database_errors_and_control_flow_pass_through(lenient_guard, error):
    with pytest.raises(type(error)):
        unreadable.report(error, PODS[0])


def test_each_block_collects_an_object_that_is_already_logged(lenient_guard):
    list(unreadable.read_each(name, PODS))
    with unreadable.collecting() as outer, unreadable.collecting() as inner:
        list(unreadable.read_each(name, PODS))
    assert outer == inner == {"Pod default/odd": PODS[1]}
