"""A script's kubectl behaves like one that talks to a running instance."""

import pytest

from core.simulator.engine.creation.beginning import Beginning
from core.teaching.scripts.virtual_cluster import START, VirtualCluster

MANIFEST = """
{apiVersion: v1, kind: Namespace, metadata: {name: new}}
---
{apiVersion: v1, kind: Pod, metadata: {name: a, namespace: new}, spec: {containers: [{name: a, image: nginx}]}}
"""


@pytest.mark.django_db
@pytest.mark.parametrize("profile", ["instant", "realistic"])
def test_a_pod_waits_for_the_default_service_account_of_a_new_namespace(profile):
    with VirtualCluster.create(Beginning(1, 1, profile, ()), 1, START) as cluster:
        cluster.run(20)
        assert cluster.shell("kubectl apply -f -", "---" + MANIFEST).output == "namespace/new created\npod/a created\n"
