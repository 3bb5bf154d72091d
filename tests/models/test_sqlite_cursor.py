"""The light SQLite cursor behaves as Django's own does."""

import pytest
from django.db import IntegrityError, OperationalError, connection, transaction
from django.db.transaction import TransactionManagementError
from django.test.utils import CaptureQueriesContext

from cluster_viz.sqlite.base import Cursor
from core.models import Cluster

pytestmark = pytest.mark.django_db


@pytest.mark.parametrize(
    ("sql", "parameters"),
    [
        ("SELECT %s, %s", [1, "%s"]),
        ("SELECT '%%s', '100%%', %s", ["?"]),
        ("SELECT '%s', '%%'", None),
        ("SELECT 1 WHERE 1 = %s", [2]),
    ],
)
def test_placeholders_mean_the_same(sql, parameters):
    with connection.cursor() as light, connection._cursor() as own:
        assert isinstance(light, Cursor)
        assert light.execute(sql, parameters).fetchone() == own.execute(sql, parameters).fetchone()


def test_errors_are_of_djangos_classes():
    overflows_in_third_row = "SELECT abs(column1) FROM (VALUES (1), (2), (-9223372036854775807 - 1))"
    with connection.cursor() as cursor:
        with pytest.raises(OperationalError, match="no such table"):
            cursor.execute("SELECT 1 FROM missing")
        with pytest.raises(IntegrityError):
            cursor.executemany("INSERT INTO core_cluster (name) VALUES (%s)", [["incomplete"]])
        cursor.execute(overflows_in_third_row)
        with pytest.raises(OperationalError, match="overflow"):
            cursor.fetchall()


def test_a_broken_transaction_takes_no_statement():
    with transaction.atomic():
        transaction.set_rollback(True)
        with pytest.raises(TransactionManagementError):
            Cluster.objects.count()


def test_queries_can_still_be_captured():
    Cluster.objects.count()
    with CaptureQueriesContext(connection) as captured:
        Cluster.objects.count()
    assert len(captured) == 1
