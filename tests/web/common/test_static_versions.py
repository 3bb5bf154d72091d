"""Browsers cache versioned files, and never get the files of two versions."""

import gzip
import re
from unittest.mock import Mock

import pytest
from channels.testing import HttpCommunicator
from django.core.management import call_command
from django.template.loader import render_to_string
from django.templatetags.static import static as static_url

from core.web.common import static, static_versions
from core.web.common.static_versions import scan
from tests.support.web.dashboard.static_files import FILES

pytestmark = pytest.mark.quick


@pytest.fixture
def files(tmp_path, monkeypatch, settings):
    root = tmp_path / "static"
    (root / "js").mkdir(parents=True)
    (root / "js/theme.js").write_text("one")
    (root / "js/lazy.js").write_text("lazy")
    settings.STATICFILES_DIRS = [root]
    monkeypatch.setattr(static, "STATIC", root)
    monkeypatch.setattr(static_versions, "STATIC", root)
    monkeypatch.setattr(static_versions, "_latest", None)
    static.prepare.cache_clear()
    static_versions._scan_once.cache_clear()
    return root


def prefix_in_page() -> str:
    return re.search(r'"([^"]+)/js/theme.js"', render_to_string("dashboard/base.html"))[1]


async def get(path, *headers):
    response = await HttpCommunicator(FILES, "GET", path, headers=list(headers)).get_response(30)
    return response["status"], dict(response["headers"])[b"Cache-Control"].decode(), response["body"]


@pytest.mark.django_db
def test_a_page_names_all_its_files_with_one_version(client):
    page = client.get("/", headers={"Accept-Language": "de"}).content.decode()
    assert "/locale/de.js" in page
    assert set(re.findall(r'"/static/([^/"]+)', page)) == {scan().version}


async def test_only_a_versioned_path_is_immutable(files):
    path = f"{prefix_in_page()}/js/theme.js"
    assert await get(path) == (200, "public, max-age=31536000, immutable", b"one")
    assert gzip.decompress((await get(path, (b"accept-encoding", b"gzip")))[2]) == b"one"
    assert await get("/static/js/theme.js") == (200, "no-cache", b"one")


async def test_an_edit_shows_in_the_next_page_and_never_under_the_old_version(files):
    old = prefix_in_page()
    (files / "js/lazy.js").write_text("edited")
    assert (await get(f"{old}/js/lazy.js"))[:2] == (404, "no-store")
    assert (await get(f"{prefix_in_page()}/js/lazy.js"))[2] == b"edited"
    (files / "js/lazy.js").write_text("lazy")
    assert old == f"/static/{scan().version}"


async def test_an_edit_of_an_imported_sheet_is_never_served_under_the_old_version(files):
    (files / "css").mkdir()
    (files / "css/all.css").write_text('@import "part.css";')
    (files / "css/part.css").write_text("a {}")
    old = prefix_in_page()
    (files / "css/part.css").write_text("body {}")
    assert (await get(f"{old}/css/all.css"))[0] == 404


@pytest.mark.parametrize(("debug", "scans"), [(False, 1), (True, 2)])
async def test_only_debug_mode_scans_for_each_page(files, monkeypatch, settings, debug, scans):
    settings.DEBUG = debug
    stamps = Mock(wraps=static_versions._stamps)
    monkeypatch.setattr(static_versions, "_stamps", stamps)
    for name in ("theme", "lazy"):
        assert (await get(f"{prefix_in_page()}/js/{name}.js"))[0] == 200
    assert [call.args[0] for call in stamps.call_args_list].count(str(files)) == scans


async def test_a_page_of_an_earlier_release_causes_one_scan(files, monkeypatch):
    scan()
    monkeypatch.setattr(static_versions, "scan", Mock(wraps=scan))
    for name in ("theme", "lazy"):
        assert (await get(f"/static/v-000000000000/js/{name}.js"))[0] == 404
    assert static_versions.scan.call_count == 1


async def test_a_process_serves_a_version_that_another_saw_first(files, monkeypatch):
    before = scan()
    (files / "js/lazy.js").write_text("edited")
    prefix = f"/static/{scan().version}"
    monkeypatch.setattr(static_versions, "_latest", before)
    assert (await get(f"{prefix}/js/lazy.js"))[2] == b"edited"


@pytest.mark.parametrize("name", ["", "js", "none.js", "../static/js/lazy.js", "a%00b", "x" * 300])
async def test_other_names_are_not_found(files, name):
    assert (await get(f"{prefix_in_page()}/{name}"))[0] == 404


def test_collectstatic_writes_both_paths(files, settings, tmp_path):
    settings.STATIC_ROOT = tmp_path / "site/static"
    call_command("collectstatic", interactive=False, verbosity=0, ignore_patterns=["admin"])
    for path in (static_url("js/lazy.js"), "/static/js/lazy.js"):
        assert (tmp_path / f"site{path}").read_text() == "lazy"


def test_debug_mode_has_no_version(settings):
    settings.DEBUG = True
    assert prefix_in_page() == "/static"
