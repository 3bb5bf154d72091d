"""The kill test's checks notice each kind of loss."""

import pytest

from tests.support.kills.observations import Observations

pytestmark = pytest.mark.quick


def at(revision, value="a"):
    return {"metadata": {"name": "one", "uid": "1", "resourceVersion": str(revision)}, "data": value}


@pytest.fixture
def seen():
    observations = Observations()
    observations.kept.add(observations.record("maps", at(5)).uid)
    return observations


def test_a_later_write_without_an_acknowledgment_is_no_loss(seen):
    seen.check_present({"maps": [at(6)]})
    seen.check_history(lambda _, revision: [at(revision)])


@pytest.mark.parametrize(("listed", "error"), [([], "is lost"), ([at(4)], "went back"), ([at(5, "b")], "changed")])
def test_a_loss_in_the_present_fails(seen, listed, error):
    with pytest.raises(AssertionError, match=error):
        seen.check_present({"maps": listed})


@pytest.mark.parametrize(("listed", "error"), [([], "vanished"), ([at(4)], "vanished"), ([at(5, "b")], "changed")])
def test_a_loss_that_a_later_write_hides_fails(seen, listed, error):
    seen.record("maps", at(6))
    with pytest.raises(AssertionError, match=error):
        seen.check_history(lambda _, revision: [at(6)] if revision == 6 else listed)


def test_a_lost_deletion_fails(seen):
    seen.record("maps", at(6), is_deleted=True)
    with pytest.raises(AssertionError, match="is back"):
        seen.check_present({"maps": [at(5)]})
    with pytest.raises(AssertionError, match="vanished"):
        seen.check_history(lambda *_: [at(5)])
