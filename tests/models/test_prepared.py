"""A query that was built once answers as the ORM does."""

import pytest
from django.forms.models import model_to_dict

from core.models import Cluster, Component
from core.models.prepared import prepared
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def parts(kind, cluster_id):
    return Component.objects.filter(cluster_id=cluster_id, kind=kind).exclude(node="worker-1").order_by("-node")


def test_it_is_asked_with_each_argument_in_its_place():
    clusters, asked = [World(name, members=1, workers=3).cluster.pk for name in ("one", "two")], prepared(parts)
    for cluster_id in clusters:
        for kind, count in {"node": 2, "kubelet": 2, "scheduler": 1, "' OR 1=1 --": 0, "<0>": 0}.items():
            assert asked(kind, cluster_id) == list(parts(kind, cluster_id))
            assert len(asked(kind, cluster_id)) == count


def test_values_have_the_types_of_their_fields():
    cluster = World(members=1, workers=0).cluster
    Cluster.objects.update(paused=True, admission={"AlwaysPullImages": True})
    cluster.reread()
    assert cluster.paused is True
    assert model_to_dict(cluster) == model_to_dict(Cluster.objects.get())
    assert Cluster.named(cluster.name).created_at == Cluster.objects.get().created_at


@pytest.mark.parametrize(
    "query",
    [
        lambda number: Component.objects.filter(cluster_id=number - 1),
        lambda number: Component.objects.all()[:number],
        lambda number: Component.objects.filter(cluster_id=number).values("kind"),
        lambda number: Component.objects.filter(cluster_id=number).select_related("cluster"),
    ],
)
def test_what_would_be_answered_wrongly_is_refused(query):
    with pytest.raises(TypeError, match="not for a prepared query"):
        prepared(query)(1)
