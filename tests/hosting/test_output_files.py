"""No command destroys a file that cluster-viz did not write. A new argument fails here until it is classified."""

import gzip
import json
import os
import subprocess
import sys
import zipfile
from argparse import _SubParsersAction
from pathlib import Path

import pytest
import yaml
from django.core.management import CommandError, call_command

from core.analysis.resilience.results import Report
from core.management.commands import resilience
from core.models import ApiToken
from core.simulator.engine.creation import clusters
from core.simulator.engine.lifecycle import servers
from tests.support.analysis.resilience.advice.examples import WEB
from tests.support.machine import ROOT
from tools.docs.cli import _own_arguments, parsers
from tools.site.__main__ import build, new_parser
from tools.site.folder import BuildError

pytestmark = pytest.mark.django_db

WRITERS = {
    "backup file": ("backup out", "out"),
    "cluster export file": ("cluster export test out", "out"),
    "cluster record file": ("cluster record test out", "out"),
    "demo export out": ("demo export talk.txt out.html", "out.html"),
    "kit check draft": ("kit check course --draft out", "out"),
    "kubeconfig output": ("kubeconfig test --output out", "out"),
    "lab messages lab": ("lab messages ./talk.txt de", "de.po"),
    "resilience html": ("resilience course/web.yaml --html out", "out"),
    "resilience patches": ("resilience course/web.yaml --patches patches", "patches/1.patch"),
}
"""Each argument that names an output → a command line, and the file that it writes."""
READERS = {
    "campus oidc secret_file",
    "cluster create kit",
    "cluster import paths",
    "demo export script",
    "drill check folders",
    "kit attach path",
    "kit check path",
    "lab check labs",
    "lab compare files",
    "lab grade files",
    "resilience compare",
    "resilience paths",
    "restore file",
    "up images",
    "up labs",
}
DATA_FOLDERS = {"up data"}
NOT_PATHS = {
    *("ADDON", "ARGUMENT", "CIDR", "CLAIM", "CODE", "COPY", "DOMAIN", "EXPERIMENT", "FAULT[,…]", "GROUP", "HOST", "ID"),
    *("MIN:MAX", "N", "NAME", "PLUGIN", "PORT", "SCOPE", "SUBJECT", "TARGET", "TEXT", "TIME", "URL", "USER"),
    *("[FAULT=]N", "[FAULT=]SECONDS", "[NAMESPACE/]NAME"),
}
"""The placeholders of arguments that take any text, but no path."""

REAL = {
    "apiVersion": "v1",
    "kind": "Config",
    "current-context": "real",
    "clusters": [{"name": "real", "cluster": {"server": "https://real.example"}}],
    "contexts": [{"name": "real", "context": {"cluster": "real", "user": "me"}}],
    "users": [{"name": "me", "user": {"token": "mine#1"}}],
}
UNRELATED = {
    "text": b"my notes\n",
    "page": b"<!DOCTYPE html>\n<title>My talk</title>",
    "manifest": WEB.encode(),
    "gzip": gzip.compress(b'{"format": "mine"}\n'),
    "zip": b"PK\5\6" + bytes(18),
}


def arguments_of(name, parser):
    for action in _own_arguments(name, parser):
        if isinstance(action, _SubParsersAction):
            for verb, subparser in action.choices.items():
                yield from arguments_of(f"{name} {verb}", subparser)
        elif action.nargs != 0 and not action.choices and action.type not in (int, float):
            yield f"{name} {action.dest}", action


def test_every_argument_that_can_be_a_path_is_classified():
    arguments = dict(each for name, parser in parsers().items() for each in arguments_of(name, parser))
    labels = {name: action.metavar or action.dest.upper() for name, action in arguments.items()}
    paths = {name for name, action in arguments.items() if action.type is Path or labels[name] not in NOT_PATHS}
    assert paths == WRITERS.keys() | READERS | DATA_FOLDERS


@pytest.fixture
def run(own_database, settings, tmp_path, monkeypatch):
    """Return a function that runs a command line in a folder with a demo script and a course."""
    settings.DATA_DIR = own_database.parent
    monkeypatch.setattr(servers, "_servers", {})
    monkeypatch.setattr(resilience.Command, "run_faults", lambda self, manifests, options, jobs: Report(options))
    clusters.create("test", members=1, workers=0)
    (tmp_path / "work/course").mkdir(parents=True)
    monkeypatch.chdir(tmp_path / "work")
    Path("patches").mkdir()
    Path("course/web.yaml").write_text(WEB)
    Path("course/kit.toml").write_text("[images.web]\nports = [8080]\n")
    Path("talk.txt").write_text("# Talk\n# About.\n\n> cluster --members 1 --workers 0\n\n# First.\n")
    return lambda line: call_command(*line.split())


def files_here():
    return {path: path.read_bytes() for path in Path().rglob("*") if path.is_file()}


@pytest.mark.parametrize("argument", WRITERS)
def test_an_unrelated_file_is_refused_and_the_own_output_is_replaced(run, capsys, argument):
    line, name = WRITERS[argument]
    tokens = ApiToken.objects.count()
    for content in UNRELATED.values():
        Path(name).write_bytes(content)
        before = files_here()
        with pytest.raises((CommandError, SystemExit)) as refusal:
            run(line)
        assert Path(name).parts[0] in f"{refusal.value} {capsys.readouterr().err}"
        assert (files_here(), ApiToken.objects.count()) == (before, tokens)
    Path(name).unlink()
    run(line)
    run(line)


@pytest.mark.parametrize(
    ("first", "second"),
    [("cluster record test out.html", "demo export talk.txt out.html"), ("backup out", "cluster export test out")],
)
def test_an_output_of_another_kind_is_refused(run, first, second):
    run(first)
    with pytest.raises(CommandError, match="exists and is not"):
        run(second)


def test_a_submission_is_not_replaced_by_an_export(run):
    run("cluster export test out")
    header, rest = gzip.decompress(Path("out").read_bytes()).split(b"\n", 1)
    Path("out").write_bytes(gzip.compress(json.dumps(json.loads(header) | {"run": {}}).encode() + b"\n" + rest))
    with pytest.raises(CommandError, match="is not an exported cluster"):
        run("cluster export test out")


def test_a_backup_with_an_added_file_is_not_replaced(run):
    run("backup out")
    with zipfile.ZipFile("out", "a") as archive:
        archive.writestr("notes.txt", "mine")
    with pytest.raises(CommandError, match="is not a backup"):
        run("backup out")


def test_a_draft_replaces_the_file_of_its_kit_but_no_edited_draft(run):
    run("kit check course --draft course/kit.toml")
    run("kit check course --draft out")
    Path("out").write_text(Path("out").read_text() + "# mine\n")
    with pytest.raises(CommandError, match="is not part of the new draft"):
        run("kit check course --draft out")


def test_the_entries_of_another_catalog_stay(run):
    plural = 'msgid "cat"\nmsgid_plural "cats"\nmsgstr[0] "Katze"\nmsgstr[1] "Katzen"\n'
    Path("de.po").write_text(f'msgid ""\nmsgstr ""\n\n# my note\nmsgid "dog"\nmsgstr "Hund"\n\n{plural}')
    run("lab messages ./talk.txt de")
    assert all(word in Path("de.po").read_text() for word in ("my note", "Hund", "Katzen"))


def test_a_kubeconfig_keeps_its_entries_and_its_current_context(run, capsys):
    Path("out").write_text(yaml.safe_dump(REAL))
    for _ in range(2):
        run("kubeconfig test --output out")
    config = yaml.safe_load(Path("out").read_text())
    added = [config[section].pop()["name"] for section in ("clusters", "contexts", "users")]
    assert (config, added) == (REAL, ["test", "admin@test", "admin@test"])
    assert "--context admin@test" in capsys.readouterr().out


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("name: real", "name: test", "another cluster named test"),
        ("name: me", "name: admin@test", "another user named admin@test"),
        ("kind:", "# my note\nkind:", "comments"),
    ],
)
def test_a_kubeconfig_that_would_lose_something_is_refused(run, old, new, message):
    Path("out").write_text(text := yaml.safe_dump(REAL).replace(old, new))
    with pytest.raises(CommandError, match=message):
        run("kubeconfig test --output out")
    assert Path("out").read_text() == text


@pytest.mark.parametrize("earlier", ["test", "other"])
def test_a_kubeconfig_for_another_user_has_no_token_of_the_administrator(run, earlier):
    clusters.create("other", members=1, workers=0)
    run(f"kubeconfig {earlier} --output out")
    run("kubeconfig test --user ada --output out")
    assert "admin" not in Path("out").read_text()


def test_a_site_is_not_built_into_a_folder_with_other_files(tmp_path):
    (tmp_path / "index.html").write_text("mine")
    with pytest.raises(BuildError, match="html is not part"):
        build(tmp_path, new_parser().parse_args([str(tmp_path)]), str(tmp_path))


def test_scenes_are_not_drawn_into_a_folder_with_other_files(tmp_path):
    (tmp_path / "sheet-layout.html").write_text("mine")
    command = [sys.executable, "-m", "tests.support.web.dashboard.scenes", tmp_path]
    result = subprocess.run(command, cwd=ROOT, capture_output=True, text=True, check=False, timeout=300)
    assert (result.returncode, f"{tmp_path} has other files" in result.stderr) == (2, True)


@pytest.mark.parametrize("name", ["data/notes.txt", "data/bin/tool", "data/kubeconfig/real.yaml", "venv", None])
def test_cleaning_deletes_only_what_cluster_viz_wrote(run, own_database, name):
    run("kubeconfig test --path")
    for own in ("secret-key", "kubeconfig/test.yaml"):
        Path("data", own).parent.mkdir(exist_ok=True)
        Path("data", own).write_bytes((own_database.parent / "kubeconfig/test.yaml").read_bytes())
    if name:
        Path(name).parent.mkdir(exist_ok=True)
        Path(name).write_text(yaml.safe_dump(REAL))
    before = files_here()
    command = [ROOT / "bin/clean", "venv", "data"]
    result = subprocess.run(command, env={"PATH": os.defpath}, capture_output=True, text=True, check=False)
    if name:
        assert (result.returncode, name in result.stderr, files_here()) == (1, True, before)
    else:
        assert (result.returncode, result.stderr, Path("data").exists()) == (0, "", False)
