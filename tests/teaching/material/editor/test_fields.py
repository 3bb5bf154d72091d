"""Saving a text, and merging it with one from another tab."""

import pytest

from core.teaching.material.editor import fields
from core.teaching.material.editor.commands import commands_of, without_command
from core.teaching.material.editor.edit import EditRefused
from core.teaching.material.folders.opening import open_folder
from tests.support.teaching.drafts import LAB

pytestmark = pytest.mark.quick


@pytest.mark.parametrize(
    ("stored", "text", "known", "expected", "kept"),
    [
        pytest.param("old", "new\r\nlines\r\n", ["old"], "new\nlines", "", id="plain"),
        pytest.param("theirs", "old", ["old"], "theirs", "", id="untouched"),
        pytest.param("theirs", "mine", ["old"], "theirs\n\nmine", "theirs\n\n", id="conflict"),
        pytest.param("theirs", "", ["old"], "theirs", "theirs", id="emptied-in-a-conflict"),
        pytest.param("mi", "mine", ["old", "mi"], "mine", "", id="lost-response"),
        pytest.param("mi", "old", ["old", "mi"], "old", "", id="taken-back-after-a-lost-response"),
        pytest.param("theirs\n\nmi", "mine", ["old", "mi"], "theirs\n\nmine", "theirs\n\n", id="lost-merge"),
    ],
)
def test_a_save_loses_no_text_and_repeats_none(stored, text, known, expected, kept):
    folder = open_folder("lab", LAB).with_text("one", stored)
    folder, found = fields.saved(folder, "one", fields.TEXT, text, known)
    assert (folder.part("one").text.strip(), found) == (expected, kept)


def test_an_emptied_last_hint_is_removed():
    folder = open_folder("lab", LAB).with_field("one", "hints", ["first"])
    added, _ = fields.saved(folder, "one", fields.list_item("hints", 5), "second", [""])
    assert added.part("one").fields["hints"] == ["first", "second"]
    emptied, _ = fields.saved(added, "one", fields.list_item("hints", 1), "", ["second"])
    assert emptied.files == folder.files


def test_a_deleted_command_takes_its_input_and_output_along():
    script = "# Why\n> cat <<END\none\nEND\none\n> run 5s\n"
    first, second = commands_of(script)
    assert (first.text, first.input, second.text) == ("cat <<END", "one\nEND", "run 5s")
    assert without_command(script, first.id) == "# Why\n> run 5s\n"
    with pytest.raises(EditRefused):
        without_command(script + "> settle\n", first.id)
