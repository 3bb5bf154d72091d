"""Everything that states the release or its formats agrees with the table of releases."""

import json
import re
import subprocess
import sys
import tomllib

import pytest
from django.urls import reverse

from core.analysis.resilience import results
from core.hosting.backup import archive
from core.lib.instance.paths import ROOT
from core.lib.releases import CURRENT_RELEASE, NUMBERS, RELEASES
from core.management.commands import doctor
from core.simulator.engine.history.clusterfile import layout
from core.teaching.demos.script import read_script
from core.teaching.parsing.problems import BadLab
from tests.support.world import World


@pytest.mark.quick
def test_the_packages_have_the_current_number():
    assert tomllib.loads((ROOT / "pyproject.toml").read_text())["project"]["version"] == CURRENT_RELEASE
    assert json.loads((ROOT / "package.json").read_text())["version"] == CURRENT_RELEASE


@pytest.mark.quick
def test_the_last_row_has_the_formats_that_the_code_writes():
    row = RELEASES[-1]
    assert row.migration == max(int(path.name[:4]) for path in (ROOT / "core/migrations").glob("0*.py"))
    assert (row.cluster_file, row.backup, row.report) == (layout.VERSION, archive.VERSION, results.VERSION)


@pytest.mark.parametrize("arguments", ["--version", "version", "up --version", "migrate --version"])
def test_the_command_line_prints_the_release(arguments):
    output = subprocess.check_output([sys.executable, ROOT / "manage.py", *arguments.split()], text=True)
    assert output == f"cluster-viz {CURRENT_RELEASE}\n"


def test_doctor_reports_the_release():
    assert doctor.CHECKS["cluster-viz"]().message == CURRENT_RELEASE


@pytest.mark.django_db
def test_the_pages_show_the_release(client):
    name = World(workers=0).cluster.name
    for url in (reverse("home"), reverse("manual"), reverse("stage", args=[name])):
        assert f"cluster-viz {CURRENT_RELEASE}" in client.get(url).text, url


@pytest.mark.parametrize("release", [each for each in RELEASES if each.name in NUMBERS], ids=NUMBERS)
@pytest.mark.quick
def test_the_notes_have_the_news_and_at_most_ten_actions(release):
    notes = (ROOT / "CHANGELOG.md").read_text().split(f"\n## {release.name}\n")[1].split("\n## ")[0]
    assert re.findall(r"^### (.+)", notes, re.MULTILINE) == ["What's new", "Action required"]
    assert (release.date or "In development") in notes
    assert len(re.findall(r"^ *(?:\d+\.|-) ", notes.split("### Action required")[1], re.MULTILINE)) <= 10


def demo_with(folder, options):
    path = folder / "demo.txt"
    path.write_text(f"# Title\n# About.\n\n> cluster {options}\n\n# Look.\n")
    return read_script(path)


@pytest.mark.parametrize("options", ["--workers 1", "--release 0.2.0", f"--release {CURRENT_RELEASE}"])
def test_the_release_of_a_demo_is_only_a_label(tmp_path, options):
    script = demo_with(tmp_path, options)
    assert (script.pauses_scenes, script.speed_before(0), script.presentation(0, {}).level) == (True, 5, "application")


@pytest.mark.parametrize(
    ("options", "message"),
    [("--new --release 9.0.0", f"9.0.0, but you have {CURRENT_RELEASE}"), ("--release latest", "unknown release")],
)
def test_a_demo_of_an_unknown_release_is_refused(tmp_path, options, message):
    with pytest.raises(BadLab, match=f"demo.txt:4: .*{message}"):
        demo_with(tmp_path, options)
