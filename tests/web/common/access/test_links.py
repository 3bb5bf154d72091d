"""The key of a link."""

import pytest

from core.models import Cluster, ViewLink
from core.web.common.access.links import key_of, link_at, share, take_back

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


@pytest.fixture
def cluster() -> Cluster:
    return Cluster.objects.create(name="lab", clock_base=0, clock_anchor=0)


def test_link_opens_by_its_key_alone(cluster: Cluster) -> None:
    link = share(cluster)
    assert link_at(link.door, key_of(link.door)) == link
    assert len(key_of(link.door)) == 24
    for wrong in ("", "x", key_of("other"), key_of(link.door)[:-1], "ключ"):
        assert link_at(link.door, wrong) is None


def test_new_link_ends_the_one_before_and_taking_back_ends_all(cluster: Cluster) -> None:
    first, second = share(cluster).door, share(cluster).door
    assert link_at(first, key_of(first)) is None
    assert link_at(second, key_of(second)) is not None
    take_back(cluster)
    assert link_at(second, key_of(second)) is None


def test_database_holds_nothing_that_opens_it(cluster: Cluster, settings: object) -> None:
    door = share(cluster).door
    assert key_of(door) not in str(ViewLink.objects.values())
    before = key_of(door)
    settings.SECRET_KEY = "another"  # type: ignore[attr-defined]
    assert key_of(door) != before
