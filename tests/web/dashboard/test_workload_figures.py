"""The figures of an open workload."""

from dataclasses import replace

import pytest

from core.journal.events import RequestsCounted, UsageSampled
from core.journal.reading import Entry
from core.web.dashboard.parts.load import _samples
from core.web.dashboard.parts.workload import _services
from tests.support.analysis.why.usage import IDLE, OVERLOADED, edge
from tests.support.builders import make_service
from tests.support.kubernetes.controllers.workloads.autoscalers import make_deployment
from tests.support.web.dashboard.scene import NOW, scene

pytestmark = pytest.mark.quick


def test_a_slow_service_shows_its_latency():
    counted = RequestsCounted(NOW - 1, NOW, (), (), (edge(millis=2000),))
    deployment = make_deployment() | {"apiVersion": "apps/v1", "kind": "Deployment"}
    service = make_service("web").selects(app="web").port(80).obj()
    view = replace(scene(service, deployment), traffic=lambda since: [counted])
    [card] = _services(view, "deployments.apps", deployment)
    assert card.lines == ["requests take 2.0 s"]


def test_pods_keep_their_capacity_while_they_get_no_requests():
    samples = [UsageSampled("worker-1", 10, 900, rows) for rows in ((OVERLOADED,), (IDLE,), ())]
    entries = [Entry(number, 5.0 * number, sample) for number, sample in enumerate(samples)]
    assert [sample.capacity for sample in _samples(entries, IDLE.workload, 0)] == [40, 40, 0]
