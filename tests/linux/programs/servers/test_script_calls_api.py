"""The script of docs/reference/images.md that calls the API server with its ServiceAccount's token."""

import re

import pytest

from tests.support.kubernetes.kubelet.pods import make_pod
from tests.support.linux.programs.node.shell import on_workstation
from tests.support.machine import ROOT
from tests.support.world import World

pytestmark = pytest.mark.quick


def test_the_script_lists_pods_once_a_role_allows_it(db):
    examples = re.findall(r"```toml\n(.*?)```", (ROOT / "docs/reference/images.md").read_text(), re.S)
    (description,) = (example for example in examples if "serviceaccount" in example)
    world = World(workers=1, members=1)
    metadata = {"name": "image.lister", "namespace": "default"}
    world.create("configmaps", {"metadata": metadata, "data": {"image.toml": description}})
    world.create("pods", make_pod("lister", image="example.com/lister:v1"))
    world.run(5)
    bind = "kubectl create rolebinding view --clusterrole=view --serviceaccount=default:default > /dev/null"
    output, _ = on_workstation(world, f"{bind}; sleep 10; kubectl logs lister")
    refusal, listed = output.splitlines()
    assert refusal.startswith('pods is forbidden: User "system:serviceaccount:default:default" cannot list')
    assert listed == "lister"
