"""A liveness probe on an undeclared port name has no effect."""

import pytest

from core.analysis.incidents.detection import failing
from core.analysis.why.notices.table import notices_of
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = [pytest.mark.quick, pytest.mark.django_db]


def test_a_liveness_probe_that_never_runs_gets_a_notice():
    world = World(members=1, workers=1)
    for name in ("http", "web"):
        container = {
            "name": "app",
            "image": "nginx:1.27",
            "ports": [{"name": "http", "containerPort": 80}],
            "livenessProbe": {"httpGet": {"port": name}, "periodSeconds": 2},
        }
        world.create("pods", {"metadata": {"name": name, "namespace": "default"}, "spec": {"containers": [container]}})
    world.run(30)
    view = view_of(world)
    [notice] = notices_of(view)
    assert notice.subject == "pod/default/web"
    assert "declares no port with the name web" in notice.clause.text
    assert [value for _, value in notice.clause.mismatch.correction.values] == ["http"]
    assert world.get("pods", "default", "web")["status"]["containerStatuses"][0]["restartCount"] == 0
    assert failing(view) == []
