"""The page requests the time that a 410 names, so that time must be available."""

import json
from unittest.mock import Mock

import pytest

from core.models import Cluster
from core.simulator.engine.history.past import Forgotten
from core.web.dashboard.views.dashboard import json_response
from tests.support.world import START

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("seconds", "expected"), [(12.5, 12.5), (12.500004, 12.51), (12.504, 12.51)])
def test_a_410_names_an_available_time(seconds, expected):
    response = json_response(Mock(side_effect=Forgotten(START + seconds)), Mock(Cluster, started=START))
    assert json.loads(response.content) == {"earliest": expected}
