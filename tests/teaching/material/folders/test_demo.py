"""Editing a demo script changes one paragraph, and the parser finds the same scenes as the editor."""

import random
from pathlib import Path

import pytest

from core.teaching.demos.script import normalized, parse_script
from core.teaching.history_scripts.capture import Capture
from core.teaching.material.folders.folder import CannotEdit
from core.teaching.material.folders.opening import new_files, open_folder
from tests.support.teaching.folders import AWKWARD_TEXTS, CATALOG, saved_unchanged

SCRIPT = """\
# The cafe
# It loses a node.

> cluster --members 1 --workers 2
| # Not included: vi
| apiVersion: v1
| kind: ConfigMap
| metadata: {name: menu}

> level components
> cat <<EOF
# no caption

EOF
# One.


> kill node/worker-2
# Two,
#on two lines.
"""


def demo(script=SCRIPT):
    return open_folder("demo", {"cafe.txt": script.encode()})


def parsed(folder):
    return parse_script(Path(folder.file), normalized(folder.file_text(folder.file)))


@pytest.mark.parametrize("path", sorted(CATALOG.glob("demos/*.txt")), ids=lambda path: path.stem)
def test_a_built_in_demo_is_unchanged_after_saving(path):
    files = {path.name: path.read_bytes(), "de.po": path.with_name("de.po").read_bytes()}
    folder = open_folder("demo", files)
    with_scene, key = folder.with_new_part("scene", "1")

    assert saved_unchanged(folder).files == files
    assert with_scene.without(key).moved("1", 1).moved("2", -1).files == files
    assert not folder.outdated_translations
    assert folder.with_text("2", "Changed.").outdated_translations == {"2"}


def test_a_script_has_a_card_and_scenes():
    assert (demo().card, demo().notes) == ({"title": "The cafe", "about": "It loses a node."}, ["Not included: vi"])
    assert [(part.key, part.fields, part.text) for part in demo().parts] == [
        ("1", {"level": "components"}, "One."),
        ("2", {}, "Two,\non two lines."),
    ]
    assert [demo().key_at("cafe.txt", line) for line in (8, 10, 15, 18, 99)] == [None, "1", "1", "2", "2"]


@pytest.mark.parametrize(("key", "words"), [(None, ["settle"]), ("1", ["level", "settle", "$", "settle"])])
def test_the_first_scenes_play_even_with_an_invalid_caption(key, words):
    folder = demo().with_text("1", "{undefined}").playable_until(key)

    assert [action.word for scene in parsed(folder).acts for action in scene.actions] == words


def test_a_view_is_written_as_commands():
    folder = demo().with_field("1", "level", None).with_field("2", "highlight", ["node/worker-1", "node/worker-2"])

    expected = SCRIPT.replace("> level components\n", "").replace(
        "# Two", "> highlight node/worker-1 node/worker-2\n# Two"
    )
    assert folder.file_text("cafe.txt") == expected


@pytest.mark.parametrize(
    ("typed", "stored"),
    [("ls", "> ls\n"), ("> ls \\", "> ls \\\n|\n"), ("> ls\n\n# later\n> pwd\n# last", "> ls\n> pwd\n"), ("", "")],
)
def test_commands_stay_in_their_scene(typed, stored):
    folder = demo().with_script("1", typed)

    assert (folder.part("1").script, folder.part("1").text, len(parsed(folder).acts)) == (stored, "One.", 2)


@pytest.mark.parametrize("seed", range(3))
def test_any_caption_or_title_comes_back(seed):
    chance, folder = random.Random(seed), demo()
    for typed in chance.sample(AWKWARD_TEXTS, len(AWKWARD_TEXTS)):
        folder, key = folder.with_new_part("scene", chance.choice(folder.parts).key)
        folder = folder.with_text(key, typed).with_card_field("about", typed).with_card_field("title", typed)
        text = typed.strip("\n")
        assert (folder.part(key).text, folder.card) == (text, {"title": text.replace("\n", " "), "about": text})
        folder = folder.moved(key, chance.randint(-2, 2))

    folder = folder.with_script("1", "> let app = 1")  # in a caption, `{app}` is a name
    assert len(parsed(folder).acts) == len(folder.parts) == len(AWKWARD_TEXTS) + 2


def test_a_new_demo_keeps_the_set_up_of_its_start():
    start = Capture(1, 2, "classroom", setup=["stop scheduler"])

    script = parsed(open_folder("demo", new_files("demo", "mine", "Mine", start)))

    assert (script.title, script.beginning.workers) == ("Mine", 2)
    assert "stop scheduler" in [action.typed for action in script.acts[0].actions]


@pytest.mark.parametrize(
    ("edit", "message"),
    [
        (lambda: demo("> ls\n").with_new_part("scene"), "no title or no cluster"),
        (lambda: demo().without("1").without("1"), "at least one scene"),
        (lambda: demo().with_card_field("minutes", 3), "no field minutes"),
        (lambda: demo().moved("2", -1).with_script("1", "> cat <<EOF"), "join two scenes"),
    ],
)
def test_an_impossible_edit_is_refused(edit, message):
    with pytest.raises(CannotEdit, match=message):
        edit()
