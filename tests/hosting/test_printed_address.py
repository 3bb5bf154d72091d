"""Commands print an address that a browser can open."""

import pytest

from core.simulator.engine.lifecycle.addresses import web_url

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(("host", "shown"), [("0.0.0.0", "127.0.0.1"), ("::", "[::1]"), ("192.0.2.10", "192.0.2.10")])
def test_the_dashboard_is_never_at_a_wildcard_address(settings, host, shown):
    settings.HOST, settings.WEB_PORT = host, 8000
    assert web_url() == f"http://{shown}:8000"
