"""A scene that draws one reconciliation."""

from collections.abc import Iterator
from math import inf
from pathlib import Path
from unittest.mock import patch

import pytest
from django.test import Client
from playwright.sync_api import expect

from core.teaching.demos.export import capture
from core.teaching.demos.export.page import export_demo
from core.teaching.demos.script import Script, parse_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.parsing.fields import BadLab
from tests.support.chromium import chromium
from tests.support.teaching.labs.exports import open_scene
from tests.support.teaching.labs.playing import settle, shown
from tests.support.web.dashboard.recorded_site import IDLE_FEED, Responses, recorded_site

pytestmark = pytest.mark.django_db(transaction=True)

LIVE = "/clusters/live/"
MESSAGES = ["watch: ReplicaSet added", "create 2 Pods", "stored"]


def script_with(argument: str) -> Script:
    lines = [
        *("# Title", "# About", ""),
        *("> cluster --members 1 --workers 1 --release 0.6.0", ""),
        "> kubectl create deployment web --image=nginx --replicas=2",
        f"> reconciliation {argument}",
        *("# The controller creates the Pods.", ""),
        "> highlight node/worker-1",
        "# They run.",
    ]
    return parse_script(Path("own.txt"), "\n".join(lines))


@pytest.mark.parametrize("argument", ["", "replicaset", "replicaset web", "a b/c d"])
def test_it_needs_a_loop_and_an_object(argument: str) -> None:
    with pytest.raises(BadLab, match="needs a loop and an object"):
        script_with(argument)


@pytest.mark.parametrize(
    ("argument", "problem"),
    [
        ("job deployments/default/web", "it caused those of: deployment, replicaset, scheduler"),
        ("replicaset deployments/default/shop", "was not found"),
    ],
)
def test_a_scene_fails_without_its_reconciliation(argument: str, problem: str) -> None:
    play, driver = shown(script_with(argument))
    settle(play, driver)
    assert problem in play.row.problem


def live_pages(script: Script) -> Iterator[Responses]:
    client = Client(headers={"Host": "localhost"})
    with (
        patch("core.teaching.demos.views.script_named", return_value=script),
        patch("core.teaching.scripts.virtual_cluster.copy_name", return_value="live"),
        VirtualDemo(script) as demo,
    ):
        for _ in filter(None, demo.steps()):
            paths = ("showing/", "snapshot.json", "timeline.json", "outlook.json")
            yield {LIVE + path: client.get(LIVE + path).content for path in paths}


@pytest.mark.soak
@pytest.mark.system
def test_the_live_page_and_the_export_draw_it_for_one_scene(tmp_path: Path) -> None:
    script, path = script_with("replicaset deployments/default/web"), tmp_path / "demo.html"
    pages = list(live_pages(script))
    with patch.object(capture, "FRAME_GAP", inf):
        path.write_bytes(export_demo(script, ["en"])["en"])
    served: Responses = {}
    with chromium() as browser, recorded_site(served) as origin:
        export, live = (browser.new_page(viewport={"width": 1366, "height": 650}) for _ in range(2))
        live.add_init_script(IDLE_FEED)
        for number, messages in ((2, []), (1, MESSAGES)):
            served |= pages[number - 1]
            live.goto(f"{origin}{LIVE}showing/?big=yes")
            open_scene(export, path, number)
            for page in (live, export):
                expect(page.locator('#picture [data-inspect="node/worker-1"]').first).to_be_visible()
                expect(page.locator("#picture .message-text")).to_have_text(messages)
        export.keyboard.press("PageDown")
        expect(export.locator("#picture .message-text")).to_have_count(0)
        live.evaluate("import('/static/js/level.js').then(({ setLevel }) => setLevel('overview'))")
        expect(live.locator("#picture .message-text")).to_have_count(0)
