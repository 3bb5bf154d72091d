"""A configuration file is read only under its exact name. A message names one that is not read."""

import io
import re

import pytest

from core.simulator.engine.creation.server_images import read_descriptions
from core.simulator.engine.lifecycle.shape import BadCluster
from core.teaching.kit_check.report import check_kit
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.kit import kit_from_zip
from tests.support.terminal.kits.course import kit_of, zipped

CONFIG, DESCRIPTION = '[urls]\n"https://example.com/a.yaml" = "a.yaml"\n', "ports = [80]\n"
SPELLINGS = {
    "capital": str.capitalize,
    "upper": str.upper,
    "Notepad": "{}.txt".format,
    "hidden extension": "{}.toml".format,
}


@pytest.mark.parametrize("prefix", ["", "course/", "download/course/"])
@pytest.mark.parametrize("beside", [{}, {"notes.txt": "Hello"}])
def test_a_kit_reads_its_configuration(prefix, beside):
    files = {"kit.toml": CONFIG, "image.shop.toml": DESCRIPTION, "a.yaml": ""}
    kit = kit_of({prefix + path: text for path, text in files.items()} | beside, prefix="")
    assert (kit.path_of("https://example.com/a.yaml"), kit.config.images.get("shop")) == ("a.yaml", DESCRIPTION)
    assert beside.keys() <= kit.files.keys()
    assert check_kit(kit).notices == []


@pytest.mark.parametrize("spelling", SPELLINGS)
@pytest.mark.parametrize(("name", "text"), [("kit.toml", CONFIG), ("image.shop.toml", DESCRIPTION)])
def test_a_configuration_with_another_spelling_is_named(spelling, name, text):
    path = SPELLINGS[spelling](name)
    kit = kit_of({"a.yaml": "", path: text})
    assert (kit.config.urls, kit.config.images) == ({}, {})
    (notice,) = check_kit(kit).notices
    assert path in notice


def test_a_second_download_of_a_description_is_refused():
    with pytest.raises(BadFiles, match=re.escape("image.shop (1).toml: the name must be")):
        kit_of({"image.shop (1).toml": DESCRIPTION})


@pytest.mark.parametrize("path", ["kit (1).toml", "week1/kit.toml", "images/image.shop.toml", "image.toml"])
def test_a_configuration_that_is_not_read_is_named(path):
    (notice,) = check_kit(kit_of({"kit.toml": CONFIG, "a.yaml": "", path: DESCRIPTION})).notices
    assert path in notice


def test_a_description_that_the_configuration_lists_is_not_named():
    assert check_kit(kit_of({"kit.toml": '[images]\nshop = "a/image.toml"', "a/image.toml": DESCRIPTION})).notices == []


@pytest.mark.parametrize("name", ["image.shop.toml", "IMAGE.SHOP.TOML", "shop.toml"])
@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig"])
def test_the_server_reads_its_descriptions(tmp_path, name, encoding):
    (tmp_path / name).write_text(DESCRIPTION, encoding)
    assert read_descriptions(tmp_path) == {"shop": DESCRIPTION}


@pytest.mark.parametrize(
    ("name", "encoding", "message"),
    [
        ("image.shop.toml.txt", "utf-8", "rename the file to image.shop.toml$"),
        ("image.shop.toml.toml", "utf-8", "rename the file to image.shop.toml$"),
        ("image.shop (1).toml", "utf-8", "name"),
        ("image.shop.toml", "utf-16", "save it with the UTF-8 encoding"),
    ],
)
def test_the_server_names_a_description_that_it_cannot_use(tmp_path, name, encoding, message):
    (tmp_path / name).write_text(DESCRIPTION, encoding)
    with pytest.raises(BadCluster, match=f"{re.escape(name)}: .*{message}"):
        read_descriptions(tmp_path)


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


def zip_without_flag(name):
    placeholder = "Q" * len(name)
    return io.BytesIO(zipped({placeholder: ""}).getvalue().replace(placeholder.encode(), name))


def test_the_names_in_a_zip_are_utf8():
    assert list(kit_from_zip("course.zip", zip_without_flag("U\u0308bung.md".encode())).files) == ["\xdcbung.md"]
    with pytest.raises(BadFiles, match=re.escape("the name '\ufffdbung.md' is not UTF-8")):
        kit_from_zip("course.zip", zip_without_flag("Übung.md".encode("cp850")))
