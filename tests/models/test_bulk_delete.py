"""Django deletes history without loading it. A foreign key to these models, or a delete signal, would end that."""

import pytest
from django.db import connection, transaction
from django.test.utils import CaptureQueriesContext

from core.simulator.engine.lifecycle.checkpoint import PARTS, empty
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_emptying_a_cluster_takes_one_statement_for_each_table():
    cluster = World(members=1, workers=0).cluster
    with transaction.atomic(), CaptureQueriesContext(connection) as queries:
        empty(cluster)
    assert [query["sql"].split()[0] for query in queries] == ["DELETE"] * len(PARTS)
