"""Plays each built-in demo in virtual time, and checks its output, its pictures and its form.

`drawn/NAME.yaml` maps words of a caption to a text, or a list of texts, that the scene's picture must contain. After
`! `, the picture must not contain it. A cell of the Access view reads `ROW -> COLUMN: EXTENT TEXT CAUSE`.
For the part `etcd`, see `etcd_lines`.
"""

from collections.abc import Iterator
from pathlib import Path

import pytest
import yaml
from django.utils.html import strip_tags

from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.kube.pods import is_ready
from core.lib.language import speaking
from core.teaching.labs.course.topics import topics
from core.teaching.labs.demos.script import Script, read_script
from core.teaching.labs.demos.script_registry import SHIPPED, script_named
from core.teaching.labs.demos.virtual import VirtualDemo
from core.teaching.labs.parsing.presentation import Presentation
from core.teaching.labs.parsing.text import html
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.inspect.raft import logs
from core.web.dashboard.matrices.model import Filters
from core.web.dashboard.matrices.selection import MATRICES, matrix_of
from core.web.dashboard.parts.names import DETAIL
from core.web.dashboard.parts.rendering import detail_of, html_of
from tests.support.scenarios import transcript
from tests.support.teaching.labs.pictures import text_of

pytestmark = pytest.mark.long

NAMES = sorted(path.stem for path in SHIPPED.glob("*.txt"))
DRAWN = {path.stem: path for path in Path(__file__).with_name("drawn").iterdir()}
LINGER = 12  # seconds that a presenter stays on a scene


@pytest.mark.django_db(transaction=True)
@pytest.mark.parametrize("name", NAMES)
def test_plays_as_written(name: str, rewrite: bool) -> None:
    path = SHIPPED / f"{name}.txt"
    script = read_script(path, is_strict=True)
    drawn = yaml.safe_load(DRAWN[name].read_text()) if name in DRAWN else {}
    outputs, captions, problems = [""], [], []  # `cluster` prints nothing
    with VirtualDemo(script) as demo:
        for number, _ in enumerate(filter(None, demo.steps()), 1):
            outputs += [output for _, output in demo.playback.said]
            captions.append(demo.playback.caption)
            problems += [f"scene {number} {problem}" for problem in scene_problems(demo, drawn)]
    transcript.run(path, lambda words, given: as_expected_output(outputs.pop(0)), rewrite=rewrite)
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
    assert not set(english) & set(german), "not translated"


def test_every_topic_has_a_demo() -> None:
    assert [topic.name for topic in topics() if not topic.demos] == []
    assert sorted(name for topic in topics() for name in topic.demos) == NAMES
    assert DRAWN.keys() <= set(NAMES)


def captions_in(script: Script, language: str) -> list[str]:
    with speaking(language):
        return [strip_tags(html(scene.say({}, script.translations))) for scene in script.acts]


def as_expected_output(output: str) -> str:
    """Leave out the lines that would mean something else in a script."""
    lines = (line for line in output.splitlines() if line.strip())
    return "\n".join(line for line in lines if not f"{line} ".startswith(("#", "> ", "| ")))


def scene_problems(demo: VirtualDemo, drawn: dict[str, str | list[str]]) -> Iterator[str]:
    play, driver = demo.playback, demo.driver
    scene = demo.script.presentation(play.row.act, play.row.known)
    if "{" in play.caption:
        yield "has a name without a value"
    for part in filter(DETAIL.fullmatch, scene.parts):
        if not detail_of(driver.look(), part).groups:
            yield f"opens {part}, which is empty"
    if driver.speed:
        before = readiness_and_leader(driver.look())
        driver.run(LINGER * driver.speed)
        if readiness_and_leader(driver.look()) != before:
            yield "changes while the presenter speaks"
    picture = picture_of(driver.look(), scene)
    for texts in (texts for words, texts in drawn.items() if words in play.caption):
        for text in texts if isinstance(texts, list) else [texts]:
            if (text.removeprefix("! ") in picture) == text.startswith("! "):
                yield f"does not match {text!r}:\n{picture}"


def readiness_and_leader(view: ClusterView) -> object:
    return [is_ready(pod) for pod in view.objects.all("pods", "default")], view.status["etcd"]["leader"]


def etcd_lines(view: ClusterView) -> Iterator[str]:
    """Yield the states of each member's newest log cells, its terms, its timer, and the messages in flight."""
    for message in view.status["etcd"]["in_flight"]:
        yield f"{message['from']} -> {message['to']} {message['type']}{' rejected' * message['reject']}."
    members = view.status["etcd"]["members"]
    for member in members:
        name = member["name"]
        yield from (f"{name} cell {cell.state}" for cell in logs.cells(member, members, logs.indexes(members)))
        yield f"{name} terms {[term for term, _, _ in member['runs']]}"
        yield f"{name} in term {member['term']}."
        if timer := member["timer"]:
            yield f"{name} timer {'reset' if timer.get('left') == timer['of'] else 'running'} of {timer['of']:.1f}"


def picture_of(view: ClusterView, scene: Presentation) -> str:
    texts = [html_of(detail_of(view, part)) for part in scene.parts]
    if "etcd" in scene.parts:
        texts += etcd_lines(view)
    if scene.level == "application":
        texts.append(text_of(document_of(view, Query(scene.focus))))
    elif scene.level == "traffic":
        texts.append(text_of(traffic_map(view, scene.focus)))
    elif scene.level in MATRICES:
        matrix = matrix_of(view, scene.level, Filters())
        for row, indexes in zip(matrix.rows, matrix.grid, strict=True):
            for column, index in zip(matrix.columns, indexes, strict=True):
                cell = matrix.cells[index]
                texts.append(f"{row.name} -> {column.name}: {cell.extent} {cell.text} {cell.cause}")
    return "\n".join(texts)
