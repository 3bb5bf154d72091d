"""A kubeconfig that 0.1.0 wrote in a home directory still selects its namespace and reaches the cluster."""

from importlib import import_module

import pytest
from django.apps import apps

from core.models import Home, HomeFile
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

MIGRATION = import_module("core.migrations.0099_home_kubeconfigs")
STORED = """apiVersion: v1
clusters:
- cluster:
    server: https://lab.simulated.invalid:6443
  name: lab
contexts:
- context:
    cluster: lab
    namespace: kube-public
    user: kubernetes-admin
  name: kubernetes-admin@lab
current-context: kubernetes-admin@lab
kind: Config
users:
- name: kubernetes-admin
  user: {}
"""


def migrated(content):
    home = Home.objects.create(owner="local")
    file = HomeFile.objects.create(
        home=home, path="/.kube/config-lab", kind="file", content=content, zeros=0, mode=0o600, modified=0
    )
    MIGRATION.upgrade_homes(apps, None)
    file.refresh_from_db()
    return bytes(file.content)


def test_only_the_converted_file_reaches_the_cluster():
    world, line = World(workers=0), "cat > config; kubectl --kubeconfig config create configmap made"
    converted = migrated(STORED.encode()).decode()
    assert "only its own cluster" in on_workstation(world, line, STORED).output
    assert on_workstation(world, line, converted).status == 0
    assert world.get("configmaps", "kube-public", "made")


@pytest.mark.parametrize("prefix", [b"see ", b"note: ", b"\xff"])
def test_another_file_that_names_the_placeholder_stays(prefix):
    content = prefix + b"https://lab.simulated.invalid:6443\n"
    assert migrated(content) == content
