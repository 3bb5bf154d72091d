"""What a write costs, so that nobody makes the healthy path slow unseen."""

import pytest

from tests.support.kubernetes.etcd.store import Store
from tests.support.work import counting_calls

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]


def test_a_batch_of_a_hundred_is_cheap(store: Store) -> None:
    store.write("warm-up")
    with counting_calls() as calls:
        store.write(*(f"k{number}" for number in range(100)))
    assert calls.count / 100 < 60
