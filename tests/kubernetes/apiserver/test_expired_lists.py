"""Old revisions of a list expire with time."""

import pytest

from core.lib.kube.errors import Expired
from tests.support.world import World

pytestmark = pytest.mark.quick


def test_a_continue_token_lasts_five_to_ten_minutes(db):
    world = World(members=1, workers=1)

    def page(options):
        return world.api("list", "namespaces", options={"limit": 1, **options})

    first = page({})["metadata"]
    world.run(295)
    second = page({"continue": first["continue"]})["items"]
    world.run(330)
    with pytest.raises(Expired):
        page({"resourceVersion": first["resourceVersion"], "resourceVersionMatch": "Exact"})
    with pytest.raises(Expired) as expired:
        page({"continue": first["continue"]})
    assert page(expired.value.status["metadata"])["items"] == second
