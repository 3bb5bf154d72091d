"""Scripts that a release accepted still load and play live, even if an export rejects them."""

import pytest

from core.models import DemoRun
from core.teaching.demos import script_registry
from core.teaching.demos.live import LiveDriver
from core.teaching.demos.playback import Playback
from core.teaching.demos.script import read_script
from core.teaching.demos.views import start_demo

pytestmark = pytest.mark.django_db(transaction=True)

SCRIPT = "# Own title\n# About.\n\n> cluster --members 1 --workers 0\n\n{}\n# Caption.\n"
SCENES = {
    "mistyped command": "> speed 1\n>kubectl get pods",
    "spaces in the output": "> speed 1\n \nmore output",
    "later fault without a target": "# Caption.\n\n> kill",
    "input in place of a file": "> kubectl apply -f a.yaml\n| {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}",
}


@pytest.mark.parametrize("name", SCENES)
def test_first_scene_plays_live(tmp_path, name):
    (tmp_path / "own.txt").write_text(SCRIPT.format(SCENES[name]))
    script = read_script(tmp_path / "own.txt")
    driver = LiveDriver(start_demo(script))
    play = Playback(DemoRun.objects.get(), script, driver)
    play.follow()
    assert (play.row.problem, play.caption) == ("", "Caption.")


def test_export_keeps_output_out_of_the_caption(tmp_path):
    (tmp_path / "own.txt").write_text(SCRIPT.format(SCENES["spaces in the output"]))
    assert script_registry.load_script(tmp_path / "own.txt").acts[0].caption == "Caption."


def test_invalid_script_leaves_the_other_demos(client, tmp_path, monkeypatch, request):
    (tmp_path / "own.txt").write_text(SCRIPT.format("> speed 1"))
    (tmp_path / "invalid.txt").write_text(SCRIPT.format("> unknown"))
    monkeypatch.setattr(script_registry, "SHIPPED", tmp_path)
    script_registry.demo_scripts.cache_clear()
    request.addfinalizer(script_registry.demo_scripts.cache_clear)
    assert client.get("/").status_code == 200
    assert "Own title" in client.get("/demos/").text
