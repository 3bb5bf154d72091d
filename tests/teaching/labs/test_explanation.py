"""Which sentences of a step's result the page moves into the diagram."""

import re

import pytest
from django.utils.html import strip_tags

from core.teaching.labs.sequence import with_explanation
from core.teaching.parsing.text import html
from core.web.dashboard.templatetags.formatting import last_sentence

pytestmark = pytest.mark.quick

LONG = "This sentence goes on" + " and on" * 40 + "."
MARKED = re.compile(r'<(p|span) id="step-explanation"><span class="first-sentence">(.*?)</span>(.*?)</\1>', re.DOTALL)


@pytest.mark.parametrize(
    ("result", "sentences"),
    [
        ("It is new. It has a name.\n\nMore.", ["It is new.", "It has a name."]),
        ("It is new. kubectl lists it.", ["It is new.", "kubectl lists it."]),
        ("It is new. etcd stores it.", ["It is new.", "etcd stores it."]),
        ("It is new. worker-1 runs it.", ["It is new.", "worker-1 runs it."]),
        ("It takes approx. five seconds.", ["It takes approx. five seconds.", ""]),
        ("It is new", ["It is new", ""]),
        ("It runs `sh -c 'a. B'`. `ps` shows it.", ["It runs sh -c 'a. B'.", "ps shows it."]),
        ("*It is new. Look.* So it is.", ["It is new. Look. So it is.", ""]),
        ("Er ist neu, z. B. Pod 2. Sieh hin.", ["Er ist neu, z. B. Pod 2.", "Sieh hin."]),
        ("It takes approx. 5 s, e.g. Pod a.", ["It takes approx. 5 s, e.g. Pod a.", ""]),
        ("It is new. Read its log:\n\n```\nkubectl logs web\n```", ["It is new.", ""]),
        (f"It is new. {LONG}", ["It is new.", ""]),
        (LONG, None),
        ("Read its log:\n\n```\nkubectl logs web\n```", None),
        ("```\nkubectl logs web\n```\n\nIt is new.", None),
        ("- It is new.\n- It has a name.", None),
        ("", None),
    ],
)
def test_the_first_short_sentences_are_marked_and_no_text_changes(result: str, sentences: list[str] | None) -> None:
    marked = with_explanation(html(result))
    found = MARKED.search(marked)
    assert (found and [strip_tags(each).strip() for each in found.groups()[1:]]) == sentences
    assert strip_tags(marked) == strip_tags(html(result))


@pytest.mark.parametrize(
    ("ask", "shown"),
    [
        ("Next you will apply hello.yaml. How many Pods run in the end?", "How many Pods run in the end?"),
        ("Du wechselst zu Version 2.0. Was passiert?", "Was passiert?"),
        ("Was passiert, wenn z. B. Pods ausfallen?", "Was passiert, wenn z. B. Pods ausfallen?"),
        ("You delete the Pod. Why?", "You delete the Pod. Why?"),
    ],
)
def test_a_verdict_repeats_only_the_question_of_a_prediction(ask: str, shown: str) -> None:
    assert last_sentence(ask) == shown
