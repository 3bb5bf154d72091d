"""What the caption of a demo shows to its audience."""

from pathlib import Path

import pytest
from django.template.loader import render_to_string

from core.teaching.demos.script import parse_script
from core.teaching.demos.views import ACTIONS, caption_context
from tests.support.teaching.labs.playing import settle, shown

pytestmark = pytest.mark.django_db(transaction=True)


def played(line):
    text = f"# Title\n# About\n\n> cluster --members 1 --workers 1 --release 0.5.0\n\n> {line}\n# Caption.\n"
    play, driver = shown(parse_script(Path("own.txt"), text))
    settle(play, driver)
    return play


def caption_of(play, **context):
    return render_to_string("labs/caption.html", caption_context(play) | context)


@pytest.mark.parametrize("line", ["within 1s objects.pods.size() == 9", "let name = objects.pods[9].metadata.name"])
def test_failed_scene_names_its_line_but_not_its_expression(line):
    caption = caption_of(played(line))
    assert "line 6" in caption
    assert "objects.pods" not in caption


def test_failed_command_is_shown_with_its_output():
    caption = caption_of(played("kubectl get pod none"))
    assert 'class="scene-status bad"' in caption  # which captions.js announces
    assert "<b>kubectl get pod none</b> <samp>Error from server (NotFound)" in caption


def test_only_a_live_demo_offers_the_list_of_scenes():
    play = played("run 1s")
    assert "popovertarget" in caption_of(play)
    assert "popovertarget" not in caption_of(play, is_exported=True)


def test_switch_resumes_and_pauses_a_finished_scene():
    play = played("run 1s")
    for action, pauses in (("keep-running", False), ("pause-scenes", True)):
        ACTIONS[action](play, 0)
        assert ('data-pauses="yes"' in caption_of(play)) == (play.driver.speed == 0) == pauses


def test_list_of_scenes_has_no_placeholder(client):
    response = client.post("/scripts/moving-data/", follow=True)
    assert "its Pod runs on …" in response.context["scenes"][0]
