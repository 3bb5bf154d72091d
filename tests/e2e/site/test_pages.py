"""The site's first page and its manual."""

import json
import re
import shutil
from urllib.parse import urljoin

import pytest
from django.utils.html import escape

from core.lib.language import speaking
from core.teaching.demos.script_registry import demo_scripts, offered, script_files
from core.teaching.exercise_format.loading.registry import folders, lab_named, outage_names
from core.teaching.topics.topics import INTRODUCTION
from core.web.dashboard.manual.files import page_names
from tests.support.site.links import broken_links
from tools.site.folder import BuildError
from tools.site.offers import check_source, read_offers
from tools.site.pages import first_pages, manual_files
from tools.site.play.node import WEB
from tools.site.sharing import PICTURE, with_picture


@pytest.fixture(scope="module")
def files():
    return manual_files() | first_pages(demo_scripts(), read_offers({}))


def test_every_link_names_a_file_and_its_anchor_under_a_prefix(files):
    demos = {f"{folder}demos/{script.name}.html": b"" for script in demo_scripts() for folder in ("", "de/")}
    assert list(broken_links(files | demos)) == []


@pytest.mark.parametrize("target", ["/index.html", "./", "../index.html", "#missing", "http://127.0.0.1:8000/"])
def test_the_check_reports_a_link_that_can_fail(target):
    page = f'<a id="top" href="index.html#top"></a><a href="{target}"></a>'
    assert list(broken_links({"index.html": page.encode()})) == [f"index.html: broken link {target}"]


@pytest.mark.parametrize(
    ("code", "name", "heading"), [("en", "index.html", "Demos by topic"), ("de", "de/index.html", "Demos nach Thema")]
)
def test_the_first_page_offers_every_demo_in_its_language(files, code, name, heading):
    page = files[name].decode()
    assert heading in page
    with speaking(code):
        for script in offered():
            assert f'<a href="demos/{script.name}.html">{escape(script.title)}</a>' in page


def test_the_manual_has_every_page_and_no_control_that_needs_a_server(files):
    for address in ["", *page_names()]:
        page = files[f"manual/{address}index.html"].decode()
        assert "manual-contents" in page
        page, forms = re.subn(r'(?s)<form [^>]*action="[./]*search/index.html">.*?</form>', "", page)
        assert forms == 1
        assert not re.search("<(form|input|button|script)", page)


def test_the_fonts_come_with_their_license(files):
    assert b"SIL OPEN FONT LICENSE" in files["licenses.txt"]


def play_with(exercises, demos):
    offers = json.dumps({"exercises": exercises, "demos": demos}).encode()
    return {"play/index.html": b"", "play/offered.json": offers, "play/manifest.json": b'{"bytes": 41600000}'}


def test_a_plain_site_names_no_exercise(files):
    page = files["index.html"].decode()
    for text in ("play/", lab_named("why-three").title, lab_named(outage_names()[0]).title):
        assert escape(text) not in page


@pytest.mark.parametrize(("code", "name"), [("en", "index.html"), ("de", "de/index.html")])
def test_the_first_page_links_only_what_is_offered(code, name, tmp_path):
    shutil.copytree(next(folders("why-three")), tmp_path / "own")
    outage, helm = outage_names()[0], lab_named("admin-helm")
    play = play_with({"own": "", outage: "", "basics-pods": "", helm.name: "Helm"}, {"node": "", "tags": "failed"})
    page = first_pages(demo_scripts(), read_offers(play, tmp_path))[name].decode()
    links = re.findall(rf'play/index.html\?lang={code}#(.*?)"', page)
    assert links == ["start=welcome", "lab=basics-pods", f"drill={outage}", "lab=own", "demo=node"]
    assert "42 MB" in page
    with speaking(code):
        assert f'<a href="#run">{escape(helm.translations.say(helm.title))}</a>' in page


def test_the_main_button_opens_a_free_cluster():
    page = first_pages(demo_scripts(), read_offers(play_with({}, {"node": ""})))["index.html"].decode()
    assert re.findall(r'class="button first" href="(.*?)"', page) == ["play/index.html?lang=en#start=welcome"]


@pytest.mark.parametrize("name", ["index.html", "de/index.html", "play/index.html"])
@pytest.mark.parametrize("address", ["", "https://example.org/k8s", "https://example.org/k8s/"])
def test_a_shared_link_has_a_title_and_a_picture(files, name, address):
    site = with_picture(files | {"play/index.html": (WEB / "index.html").read_bytes()}, address)
    tags = dict(re.findall(r'<meta property="og:(\w+)"\s+content="(.+?)"', site[name].decode()))
    assert tags.keys() >= {"title", "description"}
    assert urljoin(f"https://example.org/k8s/{name}", tags["image"]) == f"https://example.org/k8s/{PICTURE}"
    assert tags["image"].startswith(address)
    assert PICTURE in site


def test_the_first_page_leads_a_new_learner_to_the_introduction():
    play = play_with({"basics-pods": "", INTRODUCTION: ""}, {})
    page = first_pages(demo_scripts(), read_offers(play))["index.html"].decode()
    assert re.findall(r'#lab=(.*?)"', page) == [INTRODUCTION, INTRODUCTION, "basics-pods"]


@pytest.mark.parametrize(("name", "title"), [("index.html", "Node failure"), ("de/index.html", "Mein Ausfall")])
def test_the_first_page_links_the_demos_of_a_teacher_that_play(name, title, tmp_path):
    shutil.copy(script_files()["node"], tmp_path / "01 Mine.txt")
    (tmp_path / "de.po").write_text('msgid "Node failure"\nmsgstr "Mein Ausfall"\n')
    (tmp_path / "broken.txt").write_text("> cluster --typo")
    page = first_pages([], read_offers(play_with({}, {"mine": "", "broken": "failed"}), tmp_path))[name]
    assert re.findall('#demo=(.*?)">(.*?)<', page.decode()) == [("mine", title)]


def test_the_check_reports_a_link_to_an_exercise_that_is_not_offered():
    page = b'<a href="play/index.html#lab=a"></a><a href="play/index.html#lab=b"></a>'
    site = play_with({"a": "", "b": "Helm"}, {}) | {"index.html": page}
    assert list(broken_links(site)) == ["index.html: broken link play/index.html#lab=b"]


def test_the_first_page_says_where_to_get_the_product():
    address = 'https://example.org/@team/code/?a=1&b="'
    check_source(address)
    for page in first_pages([], read_offers({}), address).values():
        assert f'<a href="{escape(address)}">' in page.decode()


@pytest.mark.parametrize("address", ["javascript:alert(1)", "example.org", "https://", "https://a:b@example.org/"])
def test_an_invalid_source_is_refused(address):
    with pytest.raises(BuildError, match="SOURCE"):
        check_source(address)
