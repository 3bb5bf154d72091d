"""A load of the Browser pane passes no goal that counts requests."""

from contextlib import closing
from functools import partial

import pytest

from core.lib.kube.page_addresses import parse_address
from core.web.dashboard.browser import transport
from core.web.dashboard.browser.loading import load_page
from tests.support.teaching.classroom.graded_labs import goals, play
from tests.support.teaching.labs import words
from tests.support.teaching.labs.catalog import CATALOGUE

pytestmark = pytest.mark.django_db(transaction=True)


@pytest.fixture
def desk():
    with closing(words.Desk(CATALOGUE / "basics-services")) as opened:
        yield opened


def test_only_a_real_request_passes_the_goal_to_call_a_service(desk):
    play(desk, "begin", "next", "kubectl expose deployment hello --port=80 --target-port=8080 --type=NodePort")
    play(desk, "run 3s", "next")
    assert desk.at.step.title == "Call the Service from a Pod"
    cluster = desk.player.cluster
    (service,) = (each for each in cluster.all("services", "default") if each["metadata"]["name"] == "hello")
    node_port = f"172.18.0.2:{service['spec']['ports'][0]['nodePort']}"
    for address in ("hello", node_port):
        send = partial(transport.inline, cluster.host)
        assert not load_page(parse_address(address), cluster.look().objects, send, seed=1, language="en").has_failed
    assert goals(play(desk, "run 15s")) == ([False], False)
    assert "Hello, world!" in cluster.shell(f"curl -s {node_port}").output
    assert goals(play(desk, "run 15s")) == ([True], False)
