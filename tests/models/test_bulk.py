"""The page cache is large only while a whole cluster is written."""

import pytest
from django.contrib.auth.models import User
from django.db import IntegrityError, connection, transaction

from core.models.bulk import CACHE_KIB, large_cache

pytestmark = pytest.mark.quick


def cache_size():
    return connection.connection.execute("PRAGMA cache_size").fetchone()[0]


@pytest.mark.django_db(transaction=True)
def test_size_is_reset_after_a_failed_transaction():
    User.objects.create(username="taken")
    sizes = [cache_size()]

    def write():
        with transaction.atomic(), large_cache():
            sizes.append(cache_size())
            User.objects.create(username="taken")

    with pytest.raises(IntegrityError):
        write()
    assert [*sizes, cache_size()] == [sizes[0], -CACHE_KIB, sizes[0]]
