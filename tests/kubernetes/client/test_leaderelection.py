"""The Lease of a component: taken, renewed, and seen to change hands."""

import pytest

from core.kubernetes.client import LeaderElection
from core.kubernetes.client.loopid import LoopId
from core.lib.kube.errors import Conflict, NotFound, Unavailable
from core.lib.kube.requests import User
from tests.support.kubernetes.client.script import Script, answered, context

pytestmark = pytest.mark.quick

MOMENT = "1970-01-01T00:00:{:09.6f}Z".format


class Holder(LeaderElection):
    name = "lease"
    user = User("system:kube-scheduler")
    lease_name = "kube-scheduler"


class Leases:
    """The one Lease, and how often it was written."""

    def __init__(self):
        self.lease, self.writes, self.refusal = None, 0, None

    def __call__(self, request):
        if self.refusal:
            return self.refusal
        if request.verb == "get":
            return self.lease or NotFound("there is none")
        self.lease, self.writes = request.body, self.writes + 1
        return self.lease

    @property
    def spec(self):
        return self.lease["spec"]


@pytest.fixture
def leases():
    return Leases()


def holder(seed, now=0.0):
    return Holder(context(Script(), LoopId("scheduler", "", "lease"), now, seed))


def tries(loop, leases, now):
    """Seconds until it tries again."""
    loop.agenda.advance(now)
    return answered(loop.reconcile("kube-scheduler"), leases).after


def test_it_is_made_and_renewed_at_full_tens_of_seconds(leases):
    loop = holder(1, 3.0)
    assert tries(loop, leases, 3.0) == 7.0
    assert (leases.spec["acquireTime"], leases.spec["leaseTransitions"]) == (MOMENT(3), 0)
    assert tries(loop, leases, 10.0) == 10.0
    assert (leases.spec["acquireTime"], leases.spec["renewTime"]) == (MOMENT(3), MOMENT(10))


def test_it_is_written_once_in_ten_seconds(leases):
    loop = holder(1)
    for now in (0.0, 1.0, 9.0):
        tries(loop, leases, now)
    assert leases.writes == 1


def test_a_new_start_is_another_holder_and_one_transition_more(leases):
    tries(holder(1), leases, 0.0)
    before = leases.spec["holderIdentity"]
    tries(holder(2), leases, 5.0)
    assert leases.spec["holderIdentity"] != before
    assert (leases.spec["leaseTransitions"], leases.spec["acquireTime"]) == (1, MOMENT(5))


@pytest.mark.parametrize("refusal", [Conflict("changed"), Unavailable("nobody answers")], ids=["changed", "no server"])
def test_whoever_is_refused_reads_it_again_soon(leases, refusal):
    loop = holder(1)
    tries(loop, leases, 0.0)
    leases.refusal = refusal
    assert tries(loop, leases, 10.0) == 2.0
    leases.refusal, leases.lease = None, None
    assert tries(loop, leases, 12.0) == 8.0
    assert leases.spec["renewTime"] == MOMENT(12)
