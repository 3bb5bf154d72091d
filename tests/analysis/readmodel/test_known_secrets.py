"""A process follows the Secrets of a cluster."""

import pytest

from core.analysis.readmodel.known_secrets import confidential_values
from tests.support.traffic.clusters import kubectl
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)


def test_values_follow_new_secrets_and_new_names():
    world = World("demo", members=1, workers=0)
    text = "correcthorse at shop-db"
    assert confidential_values(world.cluster.pk).mask(text) == text
    kubectl(world, "create secret generic db --from-literal=password=correcthorse --from-literal=host=shop-db")
    assert confidential_values(world.cluster.pk).mask(text) == "••• at •••"
    kubectl(world, "create service clusterip shop-db --tcp=5432")
    kubectl(world, "delete secret db")
    assert confidential_values(world.cluster.pk).mask(text) == "••• at shop-db"
