"""Each language is complete, and each translation can be filled with what its message is filled with."""

import ast
import re
from collections import Counter
from functools import cache
from string import Formatter

import pytest

from core.lib.language import speaking, translate_noted
from core.lib.language.notes import NOTED, Mould
from tools.docs.messages import CALLS, OTHERS, ROOT, files, gathered, updated

PLACE = re.compile(r"\{\w+(?:[!:][^{}]*)?\}|%\(\w+\)s|</?\w+[^<>]*>")
SAID_NOW = ("tr", "trn", "trc", "translate_noted", "decimal")
messages = cache(gathered)


@pytest.fixture(scope="module", params=OTHERS)
def catalogue(request):
    return updated(request.param, messages())


def forms(entry):
    """(English, translated); the last form of a language is that for many."""
    if not entry.msgid_plural:
        return [(entry.msgid, entry.msgstr)]
    return [(entry.msgid, entry.msgstr_plural[0]), (entry.msgid_plural, entry.msgstr_plural[max(entry.msgstr_plural)])]


def test_what_is_compiled_is_what_the_code_says(catalogue):
    written = files(catalogue.metadata["Language"], catalogue)
    assert [path.name for path, content in written.items() if path.read_bytes() != content] == [], "run `make messages`"


def test_every_message_is_translated(catalogue):
    assert [entry.msgid for entry in catalogue if not entry.translated()] == []


def test_a_message_has_one_plural_or_none():
    times = Counter((message.context, message.one) for message in messages())
    assert [message for message, count in times.items() if count > 1] == []


def test_a_translation_has_the_places_and_the_markup_of_its_message(catalogue):
    pairs = [pair for entry in catalogue.translated_entries() for pair in forms(entry)]
    assert [said for english, said in pairs if set(PLACE.findall(english)) != set(PLACE.findall(said))] == []


def test_no_translation_ends_an_attribute(catalogue):
    """Templates do not escape what `translate` gives."""
    pairs = [pair for entry in catalogue for pair in forms(entry)]
    assert [said for english, said in pairs if said.count('"') > english.count('"')] == []


def test_the_places_of_a_note_are_separated():
    """Otherwise, a stored message does not show where one value ends and the next begins."""
    notes = [form for message in messages() if message.context == NOTED for form in (message.one, message.many) if form]
    assert [note for note in notes if not all(Mould.of(note, "", "").words[1:-1])] == []


def test_no_note_is_taken_for_another(catalogue):
    def filled(form, numbers, count):
        pieces = Formatter().parse(form)
        return "".join(
            before + (str(count) if place in numbers else f"<{place}>" if place else "")
            for before, place, _, _ in pieces
        )

    with speaking(catalogue.metadata["Language"]):
        for entry in (entry for entry in catalogue if entry.msgctxt == NOTED):
            for count, (english, said) in enumerate(forms(entry), 1):
                mould = Mould.of(english, "", "")
                assert translate_noted(filled(english, mould.numbers, count)) == filled(said, mould.numbers, count)


def calls(node, is_in_function=False):
    """Every call by a plain name, and whether it waits for a function to be called."""
    if isinstance(node, ast.Call) and isinstance(node.func, ast.Name):
        yield node, is_in_function
    for child in ast.iter_child_nodes(node):
        is_function = isinstance(node, ast.FunctionDef | ast.AsyncFunctionDef | ast.Lambda)
        yield from calls(child, is_in_function or (is_function and child is not node.args))


def faults(call, is_in_function):
    name = call.func.id
    if name in SAID_NOW and not is_in_function:
        yield "is translated before anybody asks: mark it, and translate it where it is said"
    texts = call.args[: len(CALLS.get(name, ()))]
    if any(isinstance(text, ast.JoinedStr | ast.BinOp) for text in texts):
        yield "is put together before it is looked up"
    if any(isinstance(getattr(text, "body", None), ast.Constant) for text in texts):
        yield "is chosen inside the call, where `make messages` does not look"
    given = {keyword.arg for keyword in call.keywords} | (
        {"count"} if name in ("trn", "noted_n", "phrase_n") else set()
    )
    if given and None not in given:
        written = [text.value for text in texts if isinstance(text, ast.Constant)]
        if lacking := {place for text in written for _, place, _, _ in Formatter().parse(text) if place} - given:
            yield f"lacks {sorted(lacking)}"


def test_every_call_can_be_translated_and_filled():
    sources = {path.relative_to(ROOT): path.read_text() for path in ROOT.glob("core/**/*.py")}
    assert [
        f"{path}:{call.lineno} {fault}"
        for path, source in sources.items()
        if "core.lib.language" in source
        for call, is_in_function in calls(ast.parse(source))
        for fault in faults(call, is_in_function)
    ] == []
