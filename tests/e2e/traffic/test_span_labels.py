"""Read-only visitors see the spans of a request, so a span holds no credentials."""

import pytest

from core.journal.events import RequestSampled
from tests.support.linux.kernel.load.shop import set_env, shop
from tests.support.traffic.clusters import view_of

pytestmark = pytest.mark.django_db(transaction=True)


def test_a_span_leaves_out_the_credentials_and_the_query_of_a_url() -> None:
    world = shop()
    set_env(world, "orders", CATALOG="catalog/products?key=hunter2&", PAYMENTS="ada:hunter2@bank")
    world.run(45)
    examples = view_of(world).journal(RequestSampled, most=1, service="default/orders", example="failed")
    assert {span.request for span in examples[0].event.spans} == {"", "GET /products", "http://bank/charges"}
