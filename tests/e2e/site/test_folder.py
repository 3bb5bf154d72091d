"""A build replaces a site only on success, and deletes nothing else."""

import pytest

from tools.site.folder import MANIFEST, BuildError, replace_site


def test_a_new_site_replaces_every_file_of_the_old_one(tmp_path):
    replace_site(tmp_path / "site", {"index.html": b"old", "demos/old.html": b""})
    (tmp_path / "site/demos/.DS_Store").touch()
    replace_site(tmp_path / "site", {"index.html": b"new"})
    assert {path.name for path in tmp_path.rglob("*")} == {"site", "index.html", MANIFEST}
    assert (tmp_path / "site/index.html").read_text() == "new"


def test_a_failed_write_keeps_the_old_site(tmp_path):
    replace_site(tmp_path / "site", {"index.html": b"old"})
    with pytest.raises(FileExistsError):
        replace_site(tmp_path / "site", {"index.html": b"new", "index.html/page": b""})
    assert [path.read_text() for path in tmp_path.rglob("index.html")] == ["old"]


@pytest.mark.parametrize(
    ("is_site", "name"),
    [
        (False, "site"),
        (False, "site/index.html"),
        (True, "site/.git/HEAD"),
        (True, "site/demos/mine.html"),
        (True, "site/demos/node.html"),
    ],
)
def test_a_file_that_no_build_wrote_is_kept(tmp_path, is_site, name):
    if is_site:
        replace_site(tmp_path / "site", {"demos/node.html": b""})
    (tmp_path / name).parent.mkdir(exist_ok=True)
    (tmp_path / name).write_text("mine")
    with pytest.raises(BuildError, match=f"{name} is not"):
        replace_site(tmp_path / "site", {"index.html": b"new"})
    assert (tmp_path / name).read_text() == "mine"
