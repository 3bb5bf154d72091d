"""The CEL variable `traffic`."""

import pytest

from core.teaching.expressions.cel_context import CelContext, mark
from core.teaching.expressions.compiling import Expression
from tests.support.linux.kernel.load.shop import fault, shop
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)


def test_traffic_has_whole_recent_seconds_of_the_step():
    world = shop()
    since = mark(view_of(world))

    def traffic_after(seconds):
        world.run(seconds)
        return CelContext(view_of(world), since).ask(Expression("traffic"))

    assert traffic_after(14) == {}
    for _ in range(5):  # at each point between two batches of counts
        payments = traffic_after(2)["default/payments"]
        assert (payments["rate"], payments["failed"]) == (20, 0)
        assert 40 < payments["millis"] < 80
    fault(world, "fail-dns", "service/default/orders", "100%")
    later = traffic_after(17)
    assert later["default/storefront"]["failed"] == pytest.approx(0.1)
    assert "default/payments" not in later
