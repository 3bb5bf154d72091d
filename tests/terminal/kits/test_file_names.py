"""A configuration file with a slightly wrong name or place is read, or a notice names it."""

import pytest

from core.simulator.engine.creation.server_images import read_descriptions
from core.teaching.kit_check.report import check_kit
from tests.support.terminal.kits.course import kit_of

CONFIG, DESCRIPTION = '[urls]\n"https://example.com/a.yaml" = "a.yaml"\n', "ports = [80]\n"
SPELLINGS = {
    "exact": str,
    "capital": str.capitalize,
    "upper": str.upper,
    "Notepad": "{}.txt".format,
    "hidden extension": "{}.toml".format,
    "second download": lambda name: name.replace(".toml", " (1).toml"),
}


@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize("prefix", ["", "course/", "download/course/"])
@pytest.mark.parametrize("beside", [{}, {"notes.txt": "Hello"}])
def test_a_kit_reads_its_configuration(spelling, prefix, beside):
    spell = SPELLINGS[spelling]
    files = {spell("kit.toml"): CONFIG, spell("image.shop.toml"): DESCRIPTION, "a.yaml": ""}
    kit = kit_of({prefix + path: text for path, text in files.items()} | beside, prefix="")
    assert (kit.path_of("https://example.com/a.yaml"), kit.config.images.get("shop")) == ("a.yaml", DESCRIPTION)
    assert beside.keys() <= kit.files.keys()
    assert check_kit(kit).notices == []


@pytest.mark.parametrize("path", ["kit (1).toml", "week1/kit.toml", "images/image.shop.toml", "image.toml"])
def test_a_configuration_that_is_not_read_is_named(path):
    (notice,) = check_kit(kit_of({"kit.toml": CONFIG, "a.yaml": "", path: DESCRIPTION})).notices
    assert path in notice


def test_a_description_that_the_configuration_lists_is_not_named():
    assert check_kit(kit_of({"kit.toml": '[images]\nshop = "a/image.toml"', "a/image.toml": DESCRIPTION})).notices == []


@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
def test_the_server_reads_its_descriptions(tmp_path, spelling, encoding):
    (tmp_path / SPELLINGS[spelling]("image.shop.toml")).write_text(DESCRIPTION, encoding)
    assert read_descriptions(tmp_path) == {"shop": DESCRIPTION}


@pytest.mark.parametrize(
    "path", ["kit.tml", "kit.yaml", "kit.txt", "kit - Copy.toml", ".kit.toml", "kit.toml.rtf", "course.toml"]
)
def test_a_configuration_under_another_name_is_named(path):
    (notice,) = check_kit(kit_of({"a.yaml": "", path: CONFIG})).notices
    assert path in notice


@pytest.mark.parametrize("path", ["image.shop - Copy.toml.rtf", "image-shop.toml", "image.shop.tml"])
def test_a_description_under_another_name_is_named(path):
    (notice,) = check_kit(kit_of({"a.yaml": "", path: DESCRIPTION})).notices
    assert path in notice


def test_the_other_files_of_a_course_are_not_named():
    files = {"README.md": CONFIG, "kit.yaml": "a: b", "cliff.toml": "[git]\nsort = true\n", "image.png": ""}
    assert check_kit(kit_of(files)).notices == []
