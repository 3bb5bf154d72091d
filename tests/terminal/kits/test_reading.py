"""Kits are read from folders and zips as people make them, and bad ones are refused whole."""

import io
import os

import pytest

from core.terminal.kits import folders
from core.terminal.kits.entries import BadFiles
from core.terminal.kits.kit import kit_from_zip, read_kit
from core.terminal.kits.versions import satisfies
from tests.support.terminal.kits.course import COURSE, RAW, REMOTE, kit_of, zipped


@pytest.mark.parametrize(
    ("files", "prefix"),
    [
        (COURSE, ""),
        (COURSE, "course-main/course-main/"),
        ({f"course/{path}": text for path, text in COURSE.items()} | {"__MACOSX/._a": "", "course/.DS_Store": ""}, ""),
        ({path.replace("/", "\\"): text for path, text in COURSE.items()} | {"Thumbs.db": ""}, "course\\"),
    ],
    ids=["plain", "unpacked and zipped again", "Finder", "PowerShell"],
)
def test_every_zip_gives_the_same_kit(files, prefix):
    kit = kit_of(files, prefix=prefix)
    assert (kit.name, kit.folder) == ("course", kit_of(COURSE).folder)


def test_a_clone_is_named_after_its_remote_and_keeps_no_password(tmp_path):
    (tmp_path / ".git").mkdir()
    (tmp_path / ".git/config").write_text('[remote "origin"]\n\turl = https://me:word@git.example.com/acme/k8s.git\n')
    (tmp_path / ".helmignore").write_text("x")
    os.mkfifo(tmp_path / "pipe")
    kit = read_kit(tmp_path)
    assert (kit.name, kit.files, kit.folder.origin) == ("k8s", {".helmignore": b"x"}, "git.example.com/acme/k8s")
    (tmp_path / "link").symlink_to(tmp_path.parent)
    with pytest.raises(BadFiles, match="link is a link to a file outside"):
        read_kit(tmp_path)


def test_large_binaries_are_left_out_and_links_within_the_kit_become_copies():
    large = folders.BINARY_MAX + 1
    files = {"a.svg": "x" * large, "tool": "\0" * large, "d/crds.yaml": "x" * large, "copy": "d/crds.yaml", "e": "d"}
    kit = kit_of(files, links=("copy", "e"))
    assert kit.files == dict.fromkeys(("copy", "d/crds.yaml"), b"x" * large)
    assert kit.folder.notice.endswith("left out (3): a.svg, e, tool")


@pytest.mark.parametrize(
    ("files", "message"),
    [
        ({"../a": ""}, "leaves the folder"),
        ({"/a": ""}, "leaves the folder"),
        ({"C:\\a": ""}, "leaves the folder"),
        ({"a\x1b": ""}, "not a valid path"),
        ({"link": "../a"}, "outside the folder"),
        ({"a": "", "a/b": ""}, "two files or directories"),
        ({"a": "x" * 600, "link": "a"}, "too large"),
        ({".DS_Store": ""}, "no files"),
        ({"kit.toml": "[git"}, "kit.toml: Expected"),
        ({"kit.toml": "\n[url]"}, "kit.toml:2: 'url' is not one of"),
        ({"kit.toml": '[urls]\n\n"https://a.test/x" = "../x"'}, "kit.toml:3: the kit has no file"),
        ({"kit.toml": '[helm]\nstable = "."'}, "kit.toml:2: write a URL"),
        ({"kit.toml": '[git]\n"https://a.test/x" = "kit.toml"'}, "must be a directory"),
        ({"kit.toml": "\n[images.shop]\nprots = [1]"}, "kit.toml:2: shop: prots"),
        ({"image.shop.toml": "\nports = 1"}, "image.shop.toml: line 2"),
    ],
)
def test_a_bad_kit_is_refused(files, message, monkeypatch):
    monkeypatch.setattr(folders, "BYTES_MAX", 1000)
    with pytest.raises(BadFiles, match=message):
        kit_of(files, prefix="", links=("link",))


def test_a_truncated_zip_is_refused():
    with pytest.raises(BadFiles, match="damaged"):
        kit_from_zip("a.zip", io.BytesIO(zipped(COURSE).read()[:-30]))


@pytest.mark.parametrize(
    ("url", "path"),
    [
        ("http://EXAMPLE.com/one.yaml?x=1", "labs/one.yaml"),
        ("https://files.example.com/labs/%C3%A4/notes", "labs/ä/notes"),
        ("https://files.example.com/labs2/x", None),
        (f"{RAW}/setup.sh", "setup.sh"),
        (f"{REMOTE}/raw/refs/heads/master/setup.sh", "setup.sh"),
        (f"{REMOTE}/raw/solved/three.yaml", "base/three.yaml"),
        (f"{REMOTE}/raw/v1/setup.sh", None),
        (f"{REMOTE}/blob/main/setup.sh", None),
        ("https://github.com/other/course/raw/main/setup.sh", None),
    ],
)
def test_the_path_of_a_url(url, path):
    assert kit_of(COURSE).path_of(url) == path


def test_without_a_configuration_the_remote_is_the_repository_with_the_kits_name():
    kit = kit_of({"a": ""})
    assert (kit.repository("git@github.com:acme/Course.git"), kit.repository(f"{REMOTE}-2")) == ("", None)


@pytest.mark.parametrize(
    ("constraint", "matching"),
    [
        ("", "0.2.1 1.2.3 1.10.0"),
        ("v1.2.3", "1.2.3"),
        ("1.x.x", "1.2.3 1.10.0"),
        ("~1.2.0", "1.2.3"),
        ("^0.2.0 || >1.2", "0.2.1 1.10.0"),
        (">= 1, <1.3", "1.2.3"),
        ("0.3 - 1.2", "1.2.3"),
        (">1.10.0-0", "1.10.0 2.0.0-rc.1"),
        ("latest", ""),
    ],
)
def test_version_constraints(constraint, matching):
    versions = ("0.2.1", "1.2.3", "1.10.0", "2.0.0-rc.1")
    assert [each for each in versions if satisfies(each, constraint)] == matching.split()
