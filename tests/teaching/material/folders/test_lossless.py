"""An edit changes only its own span, and what an author types comes back."""

import random
from codecs import BOM_UTF8
from contextlib import suppress

import pytest

from core.teaching.authoring.solutions.proofs import commands_of_steps
from core.teaching.material.folders.folder import CannotEdit
from core.teaching.material.folders.opening import open_folder
from core.teaching.material.folders.yaml_fields import is_same, values_of, with_value
from core.teaching.scripts.script import read_script
from tests.support.teaching.folders import AWKWARD_TEXTS, CATALOG, built_in, files_in, loaded, saved_unchanged

LABS = sorted(path.parent for each in ("labs", "game_days") for path in CATALOG.glob(f"{each}/*/lab.yaml"))
FIELDS = """\
# first
title: Größe 🚀  # second
empty:
port: {{port}}
result: |  # third
  One.

hints: [a, "b"]
wants:
  # fourth
  - that: x  # fifth
    has: {a: 1}
  - say: >
      folded
  # sixth
last: 1
"""


@pytest.mark.parametrize("path", LABS, ids=lambda path: path.name)
def test_a_built_in_lab_is_unchanged_after_saving(path):
    folder = open_folder("lab", files_in(path))
    with_step, key = folder.with_new_part("explain", folder.parts[0].key)

    assert saved_unchanged(folder).files == files_in(path)
    assert with_step.without(key).files == files_in(path)
    assert not folder.outdated_translations


@pytest.mark.parametrize(
    ("name", "value", "old", "new"),
    [
        ("title", "New", "Größe 🚀", "New"),
        ("title", "a\nb", "Größe 🚀  # second", "|-  # second\n  a\n  b"),
        ("empty", 1, "empty:", "empty: 1"),
        ("result", "Two.", "|  # third\n  One.", "Two.  # third"),
        ("hints", ["a", "yes"], '"b"', "'yes'"),
        ("hints", None, 'hints: [a, "b"]\n', ""),
        ("wants", [{"that": "y", "has": {"a": 1}}, {"say": "folded\n"}], "that: x", "that: y"),
        ("wants", [{"that": "x", "has": {"a": 1}}], "  - say: >\n      folded\n", ""),
        ("wants", [*values_of(FIELDS)["wants"], {"ready": "pod/a"}], "folded\n", "folded\n  - {ready: pod/a}\n"),
        ("new", {"a": True}, "last: 1\n", "last: 1\nnew: {a: true}\n"),
    ],
)
def test_only_the_span_of_a_value_changes(name, value, old, new):
    assert with_value(FIELDS, name, value) == FIELDS.replace(old, new)


def random_value(chance, depth=0):
    entries = range(chance.randrange(4))
    match chance.randrange(5 if depth < 3 else 3):
        case 0 | 1:
            return chance.choice([*AWKWARD_TEXTS, "a\u2028b", "\x85", "\ufeff", "a\r\nb", "\x1b"])
        case 2:
            return chance.choice([0, 1, True, 2.5])
        case 3:
            return [random_value(chance, depth + 1) for _ in entries]
    return {chance.choice(["a", "b", "c", "no", "a: b"]): random_value(chance, depth + 1) for _ in entries}


@pytest.mark.parametrize("seed", range(10))
def test_any_value_comes_back_and_the_other_fields_stay(seed):
    chance = random.Random(seed)
    text = chance.choice([FIELDS, FIELDS, "{a: 1}", "  a: 1\n  # b", ""])
    expected = values_of(text)
    for _ in range(60):
        name = chance.choice([*expected, "new"])
        expected[name] = random_value(chance)
        text = with_value(text, name, expected[name])
        assert is_same(values_of(text), expected)


@pytest.mark.parametrize("typed", AWKWARD_TEXTS)
def test_a_text_comes_back_and_opens_no_step(typed):
    folder = built_in("basics-services")

    for key in (folder.keys[0], folder.keys[-1]):
        edited = folder.with_text(key, typed).with_field(key, "title", typed)
        assert (edited.part(key).text, edited.part(key).fields["title"]) == (typed.strip("\n"), typed)
        assert edited.keys == folder.keys


def test_line_endings_byte_order_marks_and_other_files_stay():
    files = {name: BOM_UTF8 + data.replace(b"\n", b"\r\n") for name, data in built_in("basics-services").files.items()}
    files["LESSON.md"] = files.pop("lesson.md").replace(b"Docker network,", b"Docker \xff\n")
    files["picture.png"] = b"\x89PNG\r\n"

    edited = open_folder("lab", files).with_field("call", "title", "Call it").with_card_field("title", "Mine")

    renamed = {name: data.replace(b"Call the Service from a Pod", b"Call it") for name, data in files.items()}
    renamed["lab.yaml"] = files["lab.yaml"].replace(b"Services, DNS and Ingress", b"Mine")
    assert edited.files == renamed | {"de.po": files["de.po"]}


@pytest.mark.parametrize("seed", range(4))
def test_the_loader_and_the_player_agree_with_the_folder_after_any_edits(seed):
    chance = random.Random(seed)
    folder = built_in(chance.choice(["basics-services", "02-why-three"]))
    scripts = {part.key: part.script for part in folder.parts}
    for number in range(25):
        key = chance.choice(folder.keys)
        with suppress(CannotEdit):
            match chance.randrange(6):
                case 0:
                    folder = folder.moved(key, chance.randint(-3, 3))
                case 1:
                    folder = folder.without(key)
                case 2:
                    folder, key = folder.with_new_part("explain", key)
                    scripts[key] = ""
                case 3:
                    folder = folder.with_field(key, "title", f"{chance.choice(AWKWARD_TEXTS)}{number}")
                case 4:
                    folder = folder.with_text(key, chance.choice(AWKWARD_TEXTS))
                case 5:
                    scripts[key] = f"> echo {number}\n"
                    folder = folder.with_script(key, scripts[key])

    lab = loaded(folder)
    shares = commands_of_steps(lab, read_script("solution.txt", folder.file_text("solution.txt")))
    assert [step.id for step in lab.steps] == folder.keys
    for key, share in zip(folder.keys, shares, strict=False):
        expected = [each.command for each in read_script("", scripts[key]).commands]
        assert [each.command for each in share if each.command != "begin"] == expected
