"""The description with which *Describe this image* fills the editor."""

import pytest
import yaml

from core.web.dashboard.inspect.editor.panel import apply
from tests.support.web.dashboard.demo import moment_of
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db(transaction=True)]

SERVER = 'ports = [81]\nmemory = "16Mi"\n\n[[responses]]\nbody = "Hello from $hostname\\n"\n'
SCRIPT = 'script = "echo started; sleep 5; echo done"\n'


@pytest.mark.parametrize(("ports", "expected"), [([{"containerPort": 81}], SERVER), ([], SCRIPT)])
def test_a_pod_that_ends_gets_a_script_unless_it_has_a_port(ports, expected):
    world = World(members=1, workers=1)
    spec = {"restartPolicy": "Never", "containers": [{"name": "app", "image": "acme/ledger:1", "ports": ports}]}
    world.create("pods", {"metadata": {"name": "ledger", "namespace": "default"}, "spec": spec})
    world.run(5)
    manifest = apply(moment_of(world), "image/default/ledger/app").rows["begin"]
    assert manifest.startswith("# Apply this description, then recreate the Pod.\n")
    assert yaml.safe_load(manifest)["data"] == {"image.toml": expected}
