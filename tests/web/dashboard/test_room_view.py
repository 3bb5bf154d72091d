"""The room view fits a projector's screen in large type, with every question of the labs and the longest own question."""

from collections.abc import Iterator

import pytest
from django.template.loader import render_to_string
from django.utils import translation
from playwright.sync_api import Browser

from core.lib.language import speaking
from core.teaching.classes.console.answers import Reveal
from core.teaching.classes.room.chart import Chart, counted_bar
from core.teaching.classes.room.content import Content
from core.teaching.classes.room.forms import CHOICE_MAX, QUESTION_MAX
from core.teaching.classes.room.lab_polls import lab_chart
from core.teaching.classes.room.own_polls import LETTERS
from core.teaching.classes.room.views import qr_code
from core.teaching.exercise_format.answer_types import Choice
from core.teaching.exercise_format.loading.registry import lab_catalog
from tests.support.machine import ROOT
from tests.support.web.dashboard.geometry import VIEWPORTS, cut_off_labels

SMALLEST_TEXT = 0.03  # of the screen's height, as docs/reference/classes.md promises
MEASURE = """(html) => {
  const main = document.querySelector('main');
  main.innerHTML = html;
  return {
    overflows: [...main.querySelectorAll('section')].some((each) => each.scrollHeight > each.clientHeight + 1),
    smallest: Math.min(...[...main.querySelectorAll('*')].map((each) => parseFloat(getComputedStyle(each).fontSize))),
  };
}"""
JOINING = {"code": "WMWMWM", "can_join": True, "is_paused": True, "address": "https://kubernetes.example.edu/join/"}


def contents() -> Iterator[Content]:
    yield Content("Lab", joined=200, progress=tuple(counted_bar("Schritte 11–12", 200, 200) for _ in range(7)))
    words = "Kubelet Scheduler Pod " * 10
    for count in range(2, len(LETTERS) + 1):
        for length in (30, 45, 57, CHOICE_MAX):
            bars = tuple(counted_bar(f"A. {words[:length]}", 200, 200, is_correct=not i) for i in range(count))
            yield Content("Lab", Chart(words[:QUESTION_MAX], 200, bars))
    for lab in lab_catalog().labs.values():
        for step in lab.steps:
            if (question := getattr(step, "question", None)) and isinstance(question.answer, Choice):
                records = [{"given": key, "truth": {"value": key}, "passed": 1} for key in question.answer.choices]
                yield Content(
                    lab.translations.say(lab.title), lab_chart(lab, step, question, records[:1], Reveal.TRUTH)
                )


@pytest.mark.soak
def test_everything_fits_in_large_type(browser: Browser) -> None:
    context = JOINING | {"qr_code": qr_code("https://kubernetes.example.edu/join/WMWMWM")}
    with speaking("de"), translation.override("de"):  # the longer language
        fragments = [
            render_to_string("classroom/room/content.html", context | {"content": each}) for each in contents()
        ]
    page = browser.new_page()
    page.route("**/static/**", lambda route: route.fulfill(path=ROOT / route.request.url.partition("127.0.0.1/")[2]))
    links = "".join(f'<link rel="stylesheet" href="/static/css/{name}.css">' for name in ("tokens", "room"))
    page.route("**/room/", lambda route: route.fulfill(body=f'<!DOCTYPE html>{links}<body class="room-view"><main>Aa'))
    page.goto("http://127.0.0.1/room/")
    page.evaluate("document.fonts.ready")
    assert len(fragments) > 40
    too_long = []
    for size, stride in ((VIEWPORTS["laptop"], 1), (VIEWPORTS["desktop"], 4)):  # 16:9 only adds width
        page.set_viewport_size(size)
        for fragment in fragments[::stride]:
            measured = page.evaluate(MEASURE, fragment)
            if measured["overflows"] or cut_off_labels(page):
                too_long.append(page.inner_text("main"))
            assert measured["smallest"] >= SMALLEST_TEXT * size["height"] - 0.01
    page.close()
    assert not too_long, "\n".join(too_long)
