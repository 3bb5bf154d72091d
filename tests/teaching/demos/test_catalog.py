"""Plays each built-in demo in virtual time, and checks its output, its pictures and its form."""

import pytest
from django.utils.html import strip_tags

from core.lib.language import speaking
from core.teaching.demos.script import Script, read_script
from core.teaching.demos.script_registry import SHIPPED, script_named
from core.teaching.demos.virtual import VirtualDemo
from core.teaching.parsing.text import html
from core.teaching.topics.topics import topics
from tests.support.teaching.labs.demo_claims import DRAWN, NAMES, drawn_in, scene_problems


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("name", NAMES)
def test_plays_as_written(name: str) -> None:
    script, drawn = read_script(SHIPPED / f"{name}.txt"), drawn_in(name)
    captions, problems = [], []
    with VirtualDemo(script) as demo:
        for number, _ in enumerate(filter(None, demo.steps()), 1):
            captions.append(demo.playback.caption)
            problems += [f"scene {number} {problem}" for problem in scene_problems(demo.playback, demo.driver, drawn)]
    problems += [f"no caption has {words!r}" for words in drawn if not any(words in each for each in captions)]
    if not 180 <= script.seconds + demo.wall_seconds <= 300:
        problems.append(f"takes {script.seconds:.0f} s and waits {demo.wall_seconds:.0f} s, not 180 to 300 s in all")
    assert not problems, "\n".join(problems)


@pytest.mark.parametrize("name", NAMES)
def test_has_the_form(name: str) -> None:
    script = script_named(name)
    assert 1 <= sum(scene.is_prediction for scene in script.acts) <= 3
    assert [scene.caption for scene in script.acts if sum(action.turns for action in scene.actions) > 1] == []
    assert 3 <= script.minutes <= 5
    english, german = captions_in(script, "en"), captions_in(script, "de")
    assert [each for each in english + german if len(each.split()) > 30] == []
    assert set(english) & set(german) == set()


@pytest.mark.quick
def test_every_topic_has_a_demo() -> None:
    assert [topic.name for topic in topics() if not topic.demos] == []
    assert sorted(name for topic in topics() for name in topic.demos) == NAMES
    assert DRAWN.keys() <= set(NAMES)


def captions_in(script: Script, language: str) -> list[str]:
    with speaking(language):
        return [strip_tags(html(scene.say({}, script.translations))) for scene in script.acts]
