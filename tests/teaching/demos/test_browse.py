"""`browse` opens the Browser pane in one scene, and an export shows the page's text."""

from pathlib import Path

import pytest

from core.teaching.demos.export.capture import capture
from core.teaching.demos.script import Script, parse_script
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.parsing.fields import BadLab

pytestmark = pytest.mark.django_db(transaction=True)


def script_with(address: str) -> Script:
    scenes = [
        f"> kubectl run web --image=nginx --port=80 --expose\n> browse {address}",
        "> kubectl delete pod web --now\n> browse web",
        "> highlight node/worker-1",
    ]
    head = ["# Title\n# About", "> cluster --members 1 --workers 1 --profile instant"]
    return parse_script(Path("own.txt"), "\n\n".join([*head, *(f"{scene}\n# Caption." for scene in scenes)]))


@pytest.mark.parametrize(("address", "problem"), [("", "is not an address"), ("{other}", "'other' is not defined")])
def test_it_needs_an_address(address: str, problem: str) -> None:
    with pytest.raises(BadLab, match=f"scene 1: .*{problem}"):
        script_with(address)


def test_a_scene_names_its_page_and_an_export_shows_it() -> None:
    with VirtualDemo(script_with("web")) as demo:
        working, failing, last = (scenes["en"] for scenes in capture(demo, ["en"]))
    assert ['data-browse="web"' in scene.caption for scene in (working, failing, last)] == [True, True, False]
    assert "Answered by <b>web</b> on worker-1" in working.panel
    assert "Welcome to nginx!" in working.panel
    assert "web refused the connection." in failing.panel
    assert last.panel == ""
