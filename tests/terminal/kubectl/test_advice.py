"""The editor says how to correct common errors."""

import pytest

from core.terminal.kubectl.manifest import advice
from core.terminal.kubectl.manifest.checking import check
from core.terminal.kubectl.manifest.indentation import explained

pytestmark = pytest.mark.quick

MISTAKES = {
    advice.QUOTE: [
        "a: * * * * *",
        "a: */5 * * * *",
        "a: *b",
        "a: & b",
        "a: @daily",
        "a: {b} c",
        "a: {{ b }}",
        "a: b: c",
    ],
    advice.COLON: ["a:b\nc: d", "a b\nc: d", "spec\n  a: b", "spec:\n  a:b\n\n  c: d"],
    advice.DASH: ["a:\n-b: c\n  d: e", "a:\n- b\n-c\n"],
    advice.CLOSE_QUOTE: ['a: "b\nc: d', "a: 'b", 'a: "b\nc: "d"'],
    advice.CLOSE_BRACKET: ["a: [b\nc: d", "a: {b: c", "a: ["],
    advice.INDENT: ["a: b\n  c: d\n      e: f", "a:\n    b: c\n  d: e", "a:\n  - b: c\n  d: e"],
}


@pytest.mark.parametrize(("lines", "sentence"), [(each, key) for key, cases in MISTAKES.items() for each in cases])
def test_advice_follows_the_message_of_the_parser(lines: str, sentence: str) -> None:
    text = f"apiVersion: v1\nkind: Pod\n{lines}"
    (fault,) = check(text)
    assert explained(text, [fault]) == ((fault.line, f"{fault.message}. {sentence}"),)


def test_wrong_api_version_is_reported_on_its_line() -> None:
    text = "apiVersion: v1\nkind: Pot\n---\napiVersion: v1\nkind: NetworkPolicy"
    kind, version = explained(text, check(text))
    assert kind == check(text)[0]
    assert version.line == 4
    assert version.message.endswith("set apiVersion to networking.k8s.io/v1.")
