"""Checks that a finished scene of a built-in demo shows what its caption claims.

`drawn/NAME.yaml` maps words of a caption to a text, or a list of texts, that the scene's picture must contain. After
`! `, the picture must not contain it. A cell of the Access view reads `ROW -> COLUMN: EXTENT TEXT CAUSE`.
A message of a reconciliation reads `(1) TEXT`. For the part `etcd`, see `etcd_lines`.
"""

from collections.abc import Iterator

import yaml

from core.analysis.gaps import describe, gaps_of
from core.analysis.readmodel.cluster_view import ClusterView
from core.lib.instance.paths import ROOT
from core.lib.kube.pods import is_ready
from core.teaching.demos.playback import Playback
from core.teaching.demos.script_registry import SHIPPED
from core.teaching.demos.virtual import DemoCluster
from core.teaching.labs.reconciliation import find_reconciliation
from core.teaching.parsing.presentation import Presentation
from core.web.dashboard.application.document import Query, document_of
from core.web.dashboard.application.model import Document
from core.web.dashboard.application.traffic_map import traffic_map
from core.web.dashboard.inspect.raft import logs
from core.web.dashboard.marks.words import caption_of, details_of
from core.web.dashboard.matrices.model import Filters
from core.web.dashboard.matrices.selection import MATRICES, matrix_of
from core.web.dashboard.parts.by_hand.rendering import card_html
from core.web.dashboard.parts.names import BY_HAND, DETAIL
from core.web.dashboard.parts.rendering import detail_of, html_of
from tests.support.teaching.labs.pictures import text_of

NAMES = sorted(path.stem for path in SHIPPED.glob("*.txt"))
DRAWN = {path.stem: path for path in (ROOT / "tests/teaching/demos/drawn").iterdir()}
LINGER = 12  # seconds that a presenter stays on a scene


def drawn_in(name: str) -> dict[str, str | list[str]]:
    return yaml.safe_load(DRAWN[name].read_text()) if name in DRAWN else {}


def scene_problems(play: Playback, driver: DemoCluster, drawn: dict[str, str | list[str]]) -> Iterator[str]:
    scene = play.presentation
    yield from filter(None, (play.row.problem, play.warning))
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
    if argument := play.act.reconciliation(play.row.known):
        messages = find_reconciliation(driver.look(), argument)["messages"]
        picture += "".join(f"\n({number}) {each['text']}" for number, each in enumerate(messages, 1))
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


def mark_lines(document: Document, now: float) -> Iterator[str]:
    """Yield each mark in words. A mark on a row has that row's key instead of its label."""
    for card in document.cards:
        yield from (f"{caption_of(mark, now)} {details_of(mark)}" for mark in card.marks)
        yield from (f"{row.key} {row.mark.text} {details_of(row.mark)}" for row in card.rows if row.mark)


def part_html(view: ClusterView, name: str) -> str:
    if name.startswith(BY_HAND):
        return card_html(view, name.removeprefix(BY_HAND), may_act=True)
    return html_of(detail_of(view, name))


def picture_of(view: ClusterView, scene: Presentation) -> str:
    texts = [part_html(view, part) for part in scene.parts]
    if "etcd" in scene.parts:
        texts += etcd_lines(view)
    if scene.level == "components":
        texts += [f"{gap.component}: {describe(gap)}" for gap in gaps_of(view)]
    elif scene.level == "application":
        document = document_of(view, Query(scene.focus))
        texts += [text_of(document), *mark_lines(document, view.now)]
    elif scene.level == "traffic":
        document = traffic_map(view, scene.focus)
        texts += [text_of(document), *mark_lines(document, view.now)]
    elif scene.level in MATRICES:
        matrix = matrix_of(view, scene.level, Filters())
        for row, indexes in zip(matrix.rows, matrix.grid, strict=True):
            for column, index in zip(matrix.columns, indexes, strict=True):
                cell = matrix.cells[index]
                texts.append(f"{row.name} -> {column.name}: {cell.extent} {cell.text} {cell.cause}")
    return "\n".join(texts)
