"""A load leaves no trace, but what the application itself does with it stays."""

from functools import partial

import pytest
import yaml

from core.lib.kube.page_addresses import parse_address
from core.web.dashboard.browser import transport
from core.web.dashboard.browser.loading import load_page
from tests.support.analysis.incidents.fix_cases import play
from tests.support.analysis.incidents.manifests import create
from tests.support.machine import ROOT
from tests.support.traffic.clusters import view_of
from tests.support.world import World

pytestmark = pytest.mark.django_db(transaction=True)

GUESTBOOK = ROOT / "core/web/dashboard/gallery/starts/guestbook.yaml"


def load(world, address):
    send = partial(transport.inline, world.host)
    return load_page(parse_address(address), view_of(world).objects, send, seed=1, language="en")


def test_a_message_stays_in_the_guestbook():
    world = World(members=1, workers=1)
    for obj in yaml.safe_load_all(GUESTBOOK.read_text()):
        if "apiVersion" in obj:
            create(world, obj)
    world.run(30)
    assert not load(world, "frontend/?message=<b>Hi").has_failed
    world.run(5)
    assert "<li>&lt;b&gt;Hi</li>" in load(world, "frontend").response.body


def test_podinfo_ignores_a_get_of_its_switch_and_crashes_on_panic():
    world = World(members=1, workers=1)
    play(world, "run info --image=ghcr.io/stefanprodan/podinfo:6.7.0 --port=9898 --expose", 15)
    assert load(world, "info/readyz/disable").response.status == 405
    assert load(world, "info/panic").has_failed
    world.run(30)
    assert world.get("pods", "default", "info")["status"]["containerStatuses"][0]["restartCount"] == 1
    assert not load(world, "info").has_failed
