"""Starting a demo, a lab or an example while someone else does."""

from unittest.mock import patch

import pytest

from core.models import Cluster
from core.simulator.engine.creation import clusters
from core.web.dashboard import gallery

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.mark.parametrize(
    ("path", "name"),
    [("/scripts/prevote/", "prevote"), ("/labs/the-gatekeepers/", "the-gatekeepers"), ("/", "election")],
)
def test_start_takes_the_next_name_if_another_request_was_faster(client, path, name):
    clusters.create(name, members=1, workers=0)
    with patch.object(gallery, "free_name", side_effect=[name, gallery.free_name(name)]):
        assert client.post(path, {"start": name}).url.startswith(f"/clusters/{name}-2/")
    assert Cluster.objects.count() == 2


def test_demo_that_cannot_start_says_why(client):
    with patch.object(clusters, "create", side_effect=clusters.BadCluster("too many clusters")):
        response = client.post("/scripts/prevote/")
    assert (response.status_code, response.text) == (409, "too many clusters")
