"""Builds a site with one demo, and opens it in a browser without an instance."""

import os
import subprocess
import sys

import pytest

from core.teaching.demos.script_registry import script_named
from tests.support.axe import violations
from tests.support.chromium import chromium
from tests.support.machine import ROOT
from tests.support.site.links import read_site
from tests.support.site.playing import settled, site_problems

pytestmark = pytest.mark.system


def build(folder, *demos):
    """The user's settings name places beside the site, and no program is on the PATH."""
    settings = {
        "CLUSTER_VIZ_DATA": str(folder.parent / "data"),
        "DATABASE_URL": f"sqlite:///{folder.parent}/database",
        "PATH": "",
    }
    command = [sys.executable, "-m", "tools.site", folder, *demos]
    return subprocess.run(command, cwd=ROOT, env=os.environ | settings, capture_output=True, text=True, check=False)


@pytest.fixture(scope="module")
def site(tmp_path_factory):
    folder = tmp_path_factory.mktemp("build") / "site"
    result = build(folder, "node")
    assert (result.returncode, result.stderr) == (0, "")
    assert "[1/1] node" in result.stdout
    return folder


@pytest.fixture(scope="module")
def browser():
    with chromium(full_frame_rate=True, level="") as started:
        yield started


def test_a_build_leaves_the_users_data_alone(site):
    assert list(site.parent.iterdir()) == [site]


def test_a_failed_build_says_why_and_keeps_the_site(site):
    before = read_site(site)
    result = build(site, "nodes")
    assert result.returncode == 1
    assert result.stderr.startswith("The site was not built: unknown demo script 'nodes'")
    assert read_site(site) == before


@pytest.mark.soak
def test_every_demo_plays_to_its_end_under_a_prefix(site, browser, capsys):
    assert list(site_problems(browser, read_site(site))) == []
    line = f"demos/node.html: {len(script_named('node').acts)} scenes"
    assert capsys.readouterr().out.splitlines() == [f"de/{line}", line]


def test_the_check_reports_errors_and_outside_requests(browser):
    demo = b"""<body data-scene="1" data-settled>A demo <img src="/logo.png">
        <script>recording = { scenes: [1] }; console.error('logged'); throw new Error('thrown');</script>"""
    problems = {problem.removeprefix("demos/a.html: ") for problem in site_problems(browser, {"demos/a.html": demo})}
    assert problems >= {"logged", "thrown", "outside request http://127.0.0.1/logo.png", "broken link /logo.png"}


@pytest.mark.parametrize("name", ["index.html", "de/index.html"])
@pytest.mark.soak
def test_the_first_screen_has_the_whole_demo_and_its_links_work_without_a_server(site, browser, name):
    with browser.new_page(viewport={"width": 1366, "height": 650}) as page:
        page.goto((site / name).as_uri())
        page.frame_locator("iframe").locator("body[data-scene]").wait_for()
        assert page.locator(".site-intro").evaluate("(intro) => intro.getBoundingClientRect().bottom") <= 650
        page.locator("#demos a").click()
        page.locator(settled(1)).get_by_role("link", name="Demos").click()
        page.wait_for_url(f"{(site / name).as_uri()}#demos")


@pytest.mark.parametrize(("name", "theme"), [("de/index.html", "dark"), ("manual/installation/index.html", "light")])
@pytest.mark.soak
def test_a_page_fits_a_phone_and_is_accessible(site, browser, name, theme):
    with browser.new_page(viewport={"width": 360, "height": 740}, color_scheme=theme) as page:
        page.goto((site / name).as_uri())
        assert page.evaluate("document.documentElement.scrollWidth") == 360
        page.evaluate("document.querySelector('iframe')?.remove()")  # axe cannot enter a frame of another file
        assert violations(page) == []
