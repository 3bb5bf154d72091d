"""The pause after failures in a row."""

import pytest

from core.lib.kube.backoff import backoff

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("failures", "seconds"), [(0, 10), (1, 10), (2, 20), (5, 160), (6, 300), (5000, 300)])
def test_pause_doubles_up_to_a_limit_however_often_it_failed(failures: int, seconds: float) -> None:
    assert backoff(10.0, 300.0, failures) == seconds
